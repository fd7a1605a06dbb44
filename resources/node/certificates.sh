# SPDX-License-Identifier: GPL-3.0-or-later
# Prints certificates as PEM. core/platform/described/FoundCertificates.cpp explains the exit statuses to the user.
# shellcheck shell=sh

# Passes on complete certificate blocks and nothing else, because the input may also hold a private key.
q_certificate_blocks() {
  awk '{ gsub(/^[ \t]+|[ \t\r]+$/, "") }
    /-----BEGIN CERTIFICATE-----$/ { begun++; block = "-----BEGIN CERTIFICATE-----\n"; next }
    block == "" { next }
    /^-----END CERTIFICATE-----/ { ended++; print block "-----END CERTIFICATE-----" }
    { block = $0 ~ "^[A-Za-z0-9+/=]*$" ? block $0 "\n" : "" }
    END { if (!ended || begun != ended) exit 4 }'
}

q_file_certificates() { # FILE
  [ -f "$1" ] && [ -r "$1" ] || return 3
  q_certificate_blocks <"$1"
}

# A server shows its certificate before it asks for ours.
q_served_certificates() { # HOST PORT SECONDS [STARTTLS PROTOCOL]
  command -v openssl >/dev/null || return 5
  case $1 in *:*) q_server=[$1] ;; *) q_server=$1 ;; esac
  timeout "$3" openssl s_client -showcerts -connect "$q_server:$2" ${4:+-starttls "$4"} 2>/dev/null | q_certificate_blocks
}
