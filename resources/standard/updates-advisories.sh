# SPDX-License-Identifier: GPL-3.0-or-later
# What a list of updates says beyond the needs of a plan, if $q_surveys is set: advisories, and times of installation.
# Advisories are the lines "advisory=PACKAGE VERSION ID SEVERITY" and "cve=ID CVE…". Quorate compares the versions.
# shellcheck shell=sh disable=SC2016

# Reads the lines "fix NAME ARCHITECTURE VERSION ID", "severity ID WORD" and "text ID TEXT", in which it looks for CVEs.
advisory_lines() {
  awk '
    $1 == "fix" { fixes[$2 " " $3 " " $4 " " $5] = $5; used[$5] }
    $1 == "severity" { severity[$2] = $3 }
    $1 == "text" {
      for (id = $2; match($0, /CVE-[0-9][0-9][0-9][0-9]-[0-9]+/); $0 = substr($0, RSTART + RLENGTH)) {
        cve = substr($0, RSTART, RLENGTH)
        if (!seen[id, cve]++) cves[id] = cves[id] (++count[id] % 16 ? " " : "\ncve=" id " ") cve
      }
    }
    END {
      for (fix in fixes) {
        split(fix, part, " "); sub(/^0:/, "", part[3])
        print "advisory=" part[1] (part[2] ~ /^i.86$/ ? ":" part[2] : ""), part[3], part[4], severity[part[4]]
      }
      for (id in used) if (id in cves) print "cve=" id cves[id]
    }'
}

# DNF… dnf 4 and 5 differ in their columns and headings, and 5 may cut a severity short in its list. Fedora and EPEL
# name CVEs only in the titles of bugs. A description is not searched, because it may mention any CVE.
dnf_advisories() {
  {
    "$@" -q updateinfo list --security && echo '=' && "$@" -q updateinfo info --security
  } 2>/dev/null | awk '
    $0 == "=" { details = 1; next }
    !details {
      for (at = 2; at <= NF; at++) if (match($at, /-[^-]+-[^-]+[.][^.-]+$/)) {
        name = substr($at, 1, RSTART - 1); version = architecture = substr($at, RSTART + 1)
        sub(/[.][^.]+$/, "", version); sub(/.*[.]/, "", architecture)
        print "fix", name, architecture, version, $1
      }
      next
    }
    !/:/ { key = ""; next }
    { value = substr($0, index($0, ":") + 1); named = substr($0, 1, index($0, ":") - 1); gsub(/ /, "", named) }
    named != "" { key = named }
    named == "UpdateID" || named == "Name" { id = value }
    named == "Severity" { print "severity", id, value }
    key ~ /^(CVEs|Bugs|Id|Title)$/ { print "text", id, value }' | advisory_lines
}

# Reads the output of "zypper info --conflicts" about the patches, and then the XML of the updates and the patches.
# A patch conflicts with the versions before its fix, of packages that are named with or without their architecture.
zypper_advisories() {
  awk '
    function field(key) {
      return match($0, " " key "=\"[^\"]*") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 3) : ""
    }
    /^<\?xml/ { xml = 1 }
    !xml && /^Name +:/ { id = $3 }
    !xml && /^Severity +:/ { print "severity", id, $3 }
    !xml && NF > 2 && $(NF - 1) == "<" { fixes[$(NF - 2), $NF " " id] }
    /<update .*kind="patch"/ { id = field("name") }
    /<issue .*type="cve"/ { print "text", id, field("id") }
    /<update .*kind="package"/ {
      pending[field("name")] = pending[field("name") "." field("arch")] = field("name") " " field("arch")
    }
    END {
      for (fix in fixes) if (split(fix, part, SUBSEP) && part[1] in pending) print "fix", pending[part[1]], part[2]
    }' | advisory_lines
}

# Like "installed_versions", as the lines "installed=NAME VERSION @SECONDS", and with the host's own times beside them.
# dpkg knows when it last wrote a package's list of files, from version 1.19.3 on.
installed_with_times() {
  date +now=%s
  uses_apt || echo format=rpm
  {
    if uses_apt; then
      dpkg-query --show --showformat '@ ${Package} ${Version} ${db-fsys:Last-Modified}\n'
    else
      rpm -qa --nodigest --nosignature --qf '@ %{NAME} %{EVR} %{INSTALLTIME}\n'
    fi 2>/dev/null || true
    installed_versions
  } | awk '
    NR == FNR { if ($1 == "btime") print "booted=" $2; next }
    $1 == "@" { sub(/^0:/, "", $3); if ($4 > time[$2, $3]) time[$2, $3] = $4; next }
    { name = $1; sub(/:.*/, "", name); print "installed=" $0 (NF == 2 ? " @" time[name, $2] : "") }' /proc/stat -
}

# FOLDER, which is /etc. Amazon Linux 2023 offers only the packages of the release that it is locked to.
release_lock_facts() {
  grep -qs '^PLATFORM_ID="*platform:al2023' "$1/os-release" || return 0
  grep -qsx latest "$1/dnf/vars/releasever" ||
    echo "stale=dnf is locked to one release of Amazon Linux. To see fixes, write latest into /etc/dnf/vars/releasever"
}
