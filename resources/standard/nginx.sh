# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154 # the caller sets $pid

# nginx's process title is all that is left of its arguments.
nginx_file() {
  tr '\0' ' ' <"/proc/${pid:-$(service_pid || echo self)}/cmdline" | sed -n 's/^nginx.* -c \([^ ]*\).*/\1/p'
}

# Prints USE=FILE|KEY|LISTENERS|NAMES for each certificate of the nginx with $pid, and tls=ADDRESS for each listener
# that serves one.
# Its dump lists included files separately. A server without certificates has those of the block around it.
nginx_certificates() (
  file=$(nginx_file)
  run_trusted "/proc/$pid/exe" -qT ${file:+-c "$file"} | tr -d "\"'" | awk '
    function full(path) { return (path ~ /^\// ? "" : base) path }
    function walk(name, depth,  lines, count, n, pattern, f) {
      count = split(text[name], lines, "\n")
      for (n = 1; n <= count; n++) {
        $0 = lines[n]; use = $1 ~ /^ssl/ ? "server" : "client"
        if ($NF == "{") { around[++blocks] = block; block = blocks }
        else if ($NF == "}") block = around[block]
        else if ($1 == "include" && depth < files) {
          pattern = full($2); gsub(/[.+?()]/, ".", pattern); gsub(/\*/, "[^/]*", pattern)
          for (f = 1; f <= files; f++) if (order[f] ~ "^" pattern "$") walk(order[f], depth + 1) }
        else if ($1 == "listen" && /[ \t]ssl([ \t]|$)/ && !/proxy_protocol/) {
          print "tls=" $2
          at[block] = at[block] " " $2
        }
        else if ($1 == "server_name") { $1 = ""; names[block] = names[block] $0 }
        else if ($1 ~ /ssl_(client|trusted)_certificate$/) print "CA=" full($2)
        else if ($1 ~ /ssl_certificate$/) certificate[block, use, ++certificates[block, use]] = full($2)
        else if ($1 ~ /ssl_certificate_key$/ && $2 !~ /[$:]/) key[block, use, ++keys[block, use]] = full($2) } }
    function show(from, use, rest,  n) {
      for (n = 1; n <= certificates[from, use]; n++)
        if (certificate[from, use, n] !~ /[$:]/) print use "=" certificate[from, use, n] "|" key[from, use, n] rest
    }
    sub(/^# configuration file /, "") { sub(/:$/, ""); order[++files] = $0; next }
    { sub(/#.*/, ""); gsub(/;/, "\n"); gsub(/[{}]/, " &\n"); text[order[files]] = text[order[files]] " " $0 }
    END { base = order[1]; sub(/[^\/]*$/, "", base); walk(order[1], 0)
      for (b = 1; b <= blocks; b++) {
        show(b in at && !certificates[b, "server"] ? around[b] : b, "server", "|" at[b] "|" names[b])
        show(b, "client")
      }
    }'
)
