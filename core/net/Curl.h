// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/DelayLoad.h"

#include <curl/curl.h>

namespace quorate::net {

/// Loaded on demand: with its dependencies, it would take a tenth of the time to the first window.
inline constexpr auto kLibcurl = "libcurl.so.4";
QUORATE_DELAY_LOAD(kLibcurl, curl_easy_cleanup);
QUORATE_DELAY_LOAD(kLibcurl, curl_easy_getinfo);
QUORATE_DELAY_LOAD(kLibcurl, curl_easy_init);
QUORATE_DELAY_LOAD(kLibcurl, curl_easy_pause);
QUORATE_DELAY_LOAD(kLibcurl, curl_easy_reset);
QUORATE_DELAY_LOAD(kLibcurl, curl_easy_setopt);
QUORATE_DELAY_LOAD(kLibcurl, curl_getdate);
QUORATE_DELAY_LOAD(kLibcurl, curl_global_init);
QUORATE_DELAY_LOAD(kLibcurl, curl_multi_add_handle);
QUORATE_DELAY_LOAD(kLibcurl, curl_multi_cleanup);
QUORATE_DELAY_LOAD(kLibcurl, curl_multi_info_read);
QUORATE_DELAY_LOAD(kLibcurl, curl_multi_init);
QUORATE_DELAY_LOAD(kLibcurl, curl_multi_perform);
QUORATE_DELAY_LOAD(kLibcurl, curl_multi_poll);
QUORATE_DELAY_LOAD(kLibcurl, curl_multi_remove_handle);
QUORATE_DELAY_LOAD(kLibcurl, curl_multi_setopt);
QUORATE_DELAY_LOAD(kLibcurl, curl_multi_socket_action);
QUORATE_DELAY_LOAD(kLibcurl, curl_slist_append);
QUORATE_DELAY_LOAD(kLibcurl, curl_slist_free_all);

} // namespace quorate::net
