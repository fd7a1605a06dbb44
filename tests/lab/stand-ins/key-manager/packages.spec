# SPDX-License-Identifier: GPL-3.0-or-later
# The packages of the stand-in for Key Manager. Their dependencies enforce the vendor's order of installation.
%global __os_install_post %{nil}
%global _target_cpu x86_64
Name: sshmgr
Version: %{product}
Release: 118
Summary: Stand-in for Key Manager
License: GPL-3.0-or-later
AutoReqProv: no
Requires: sshmgr-support >= %{product}, ssh-tectia-server >= %{tectia}
%description
%install
mkdir -p %{buildroot}/opt/sshmgr/bin %{buildroot}/opt/sshmgr/sbin %{buildroot}/usr/local/bin
echo %{product} >%{buildroot}/opt/sshmgr/VERSION
for path in opt/sshmgr/bin/ssh-mgr-controller opt/sshmgr/sbin/upgrade usr/local/bin/ssh-mgr-client; do
  printf '#!/bin/sh\nexec /opt/stand-in/sshmgr.py %%s "$@"\n' "$(basename $path)" >%{buildroot}/$path
  chmod 755 %{buildroot}/$path
done
%pre -p <lua>
if not os.execute("/opt/stand-in/sshmgr.py before-install") then error("Key Manager cannot be upgraded now") end
%files
/opt/sshmgr/VERSION
/opt/sshmgr/bin/ssh-mgr-controller
/opt/sshmgr/sbin/upgrade
/usr/local/bin/ssh-mgr-client

%package support-el8
Summary: Stand-in for the support packages of Red Hat 8
Provides: sshmgr-support = %{product}
Requires: system-release(releasever) = 8
%description support-el8
%files support-el8

%package support-el9
Summary: Stand-in for the support packages of Red Hat 9
Provides: sshmgr-support = %{product}
%description support-el9
%files support-el9

%package -n ssh-tectia-common
Version: %{tectia}
Summary: Stand-in for the common files of Tectia
%description -n ssh-tectia-common
%files -n ssh-tectia-common

%package -n ssh-tectia-server
Version: %{tectia}
Summary: Stand-in for the Tectia SSH Server
Requires: ssh-tectia-common >= %{tectia}
%description -n ssh-tectia-server
%files -n ssh-tectia-server
