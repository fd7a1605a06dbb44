# SPDX-License-Identifier: GPL-3.0-or-later
# The files that a component of Kubernetes reads at its start. The name of a flag or field tells what a file must hold.
# $reader names the component, and $mounts has a line INSIDE|HOST for each part of the host that it sees.
# Dates do not count here, because expired certificates must remain renewable.
# shellcheck shell=sh disable=SC2154,SC2030,SC2031 # the callers set variables

# Turns the words of a command line into NAME=VALUE lines.
kubernetes_flags() {
  awk 'name != "" { print name "=" (/^-/ ? "true" : $0); name = "" }
    sub(/^--?/, "") { if (index($0, "=")) print; else name = $0 }
    END { if (name != "") print name "=true" }'
}

# Reads NAME=VALUE lines, and prints KIND|NAME|HOST-PATH for each input among them. A certificate and its key get the
# same name. A path outside the mounts belongs to the image.
kubernetes_inputs() {
  mounts=$mounts awk '
    function emit(kind, name, path,  n, part, longest, found) {
      for (n in mount) {
        split(mount[n], part, "|")
        sub(/\/$/, "", part[1])
        if (index(path "/", part[1] "/") != 1 || length(part[1]) < longest) continue
        longest = length(part[1])
        found = part[2] == "" ? "" : part[2] substr(path, longest + 1)
      }
      gsub(/\/+/, "/", found)
      if (found != "" && !seen[kind, kind ~ /^(key|certificate)$/ ? name : "", found]++) print kind "|" name "|" found
    }
    BEGIN { split(ENVIRON["mounts"], mount, "\n") }
    { name = tolower($0); sub(/=.*/, "", name); gsub(/-/, "", name); path = substr($0, index($0, "=") + 1) }
    path !~ /^\// || path ~ /\$\(/ || name ~ /(log|pid|lock|out|output)_?(file|path)$|^bootstrap/ { next }
    name == "tlssnicertkey" {
      split(path, half, /[,:]/)
      emit("certificate", NR, half[1])
      emit("key", NR, half[2])
      next
    }
    name == "serviceaccountkeyfile" { emit("public-key", name, path); next }
    name ~ /(cafile|certificateauthority)$/ { emit("authority", name, path); next }
    sub(/(private)?key(file)?$/, "", name) { emit("key", name, path); next }
    sub(/cert(ificate)?(file)?$/, "", name) { emit("certificate", name, path); next }
    name ~ /kubeconfig$/ { emit("kubeconfig", name, path); next }
    name ~ /^(auditpolicyfile|(encryptionprovider|authentication|authorization|imagecredentialprovider)config)$/ {
      emit("object", name, path)
      next
    }
    name ~ /config(file)?$|^plugins\.[0-9]+\.path$/ { emit("document", name, path); next }
    name ~ /(file|conf|bindir|configdir)$/ { emit("other", name, path) }'
}

# FILE. yaml_flatten accepts any text, so this asks the parser of Kubernetes. A worker may have no kubectl.
kubernetes_check_syntax() (
  have kubectl || exit 0
  said=$(KUBECONFIG=/dev/null kubectl label --local --overwrite -f - -o 'jsonpath={.kind}' quorate=trial 2>&1 <"$1") ||
    die "$reader cannot parse $1$(printf '%s\n' "$said" | sed -n 's/.*yaml: \(line [0-9]*\).*/, near \1/p')."
  [ -n "$said" ] || fail_unknown "kubectl gave no verdict on $1."
)

# FIELDS NAME
kubeconfig_data() { printf '%s\n' "$1" | sed -n "/\.$2-data=/ { s/.*\.$2-data=//p; q; }" | base64 -d 2>/dev/null; }

# FILE FIELDS
kubernetes_check_kubeconfig() (
  printf '%s\n' "$2" | awk '/\.cluster\.server=./ { server = 1 } /\.context\.user=./ { named = 1 }
    /\.user\..*=./ { user = 1 } END { exit !(server && named && user) }' ||
    die "$reader needs $1, which is not a complete kubeconfig."
  case $2 in
    *.certificate-authority-data=*)
      kubeconfig_data "$2" certificate-authority | openssl x509 -noout 2>/dev/null ||
        die "$reader needs $1, whose CA certificate is damaged."
      ;;
  esac
  case $2 in
    *.client-key=* | *.client-certificate=*) ;;
    *.user.client-*)
      public=$(kubeconfig_data "$2" client-key | openssl pkey -passin pass: -pubout 2>/dev/null) ||
        die "$reader needs $1, whose key is damaged."
      [ "$public" = "$(kubeconfig_data "$2" client-certificate | openssl x509 -noout -pubkey 2>&1)" ] ||
        die "$reader needs $1, whose certificate does not match its key."
      ;;
  esac
)

# KIND FILE
kubernetes_check_document() (
  depth_max=3 depth=$((${depth:-0} + 1))
  fields=$(flatten_file "$2")
  read_value kind "$fields"
  if [ -n "$q_value" ]; then
    kubernetes_check_syntax "$2" || exit
  elif [ "$1" = object ]; then
    die "$reader needs $2, which is not a configuration of Kubernetes."
  elif [ "$1" = document ]; then
    exit 0
  fi
  [ "$1" != kubeconfig ] || kubernetes_check_kubeconfig "$2" "$fields" || exit
  [ "$depth" -ge "$depth_max" ] || kubernetes_check_inputs "$fields"
)

kubernetes_note_mate() { case $1 in "certificate|$name|"*) mate=${1##*|} ;; esac }

# LINES of NAME=VALUE. Checks each input, and those that it names in turn. Prints their paths.
kubernetes_check_inputs() (
  inputs=$(printf '%s\n' "$1" | kubernetes_inputs)
  [ -n "$inputs" ] || exit 0
  printf '%s\n' "$inputs" | while IFS='|' read -r content name file; do
    [ -e "$file" ] || die "$reader needs $file, which does not exist."
    printf '%s\n' "$file"
    if [ -d "$file" ]; then
      case $content:$name in other:* | document:* | *:imagecredential*) continue ;; esac
      die "$reader needs the file $file, which is a folder."
    fi
    case $content in
      certificate | authority) need_certificate "$file" ;;
      key)
        mate=''
        each_line "$inputs" kubernetes_note_mate
        if [ -n "$mate" ]; then need_key_pair "$mate" "$file"; else need_key "$file"; fi
        ;;
      public-key)
        { openssl pkey -pubin -in "$file" || (need_key "$file") || (need_certificate "$file"); } >/dev/null 2>&1 ||
          die "$reader needs $file, which holds no key."
        ;;
      kubeconfig | object | document) kubernetes_check_document "$content" "$file" || exit ;;
    esac
  done
)
