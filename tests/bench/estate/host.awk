# SPDX-License-Identifier: GPL-3.0-or-later
# Plays the shell of one host for the stand-in `ssh`. core/ssh/Shell.cpp frames the requests.

function has(name,  path, line, isThere) {
  path = folder "/" name
  isThere = (getline line <path) >= 0
  close(path)
  return isThere
}

function section(name, text) { return "\n" part ":" name "\n" text }

function poll() {
  return section(".pulse", pulse) section(".runs", "free\n\n\n") section(".machine", host) section(".boot", boot) \
    section(".host", host) section(".load", "0.10") section(".disk", "/dev/vda 9000000 1000000 8000000 12% /\n") \
    section("up", "\n" part "=" has("down")) section(".cost", "0m0.0s 0m0.0s\n0m0.0s 0m0.0s\n")
}

BEGIN { boot = "boot-of-" host; pulse = boot "\nrecords 0 1 \n" }

/^printf [0-9a-f]+R$/ { printf "%s", $2 }
/^[{] printf [0-9a-f]+;/ { request = substr($3, 1, length($3) - 1); part = "" }
/^q_facts [0-9a-f]+ / { part = $2 }

request != "" && index($0, "printf " request "%03d") {
  if (has("unreachable")) exit 255
  if (has("hangs")) next
  answer = index($0, "'q_pulse'") ? pulse : ""
  if (part != "") answer = poll()
  printf "%s", request answer request "000"
}
