# SPDX-License-Identifier: GPL-3.0-or-later
# The source of the two JSON files, which ansible-core 2.14 has printed:
#   ansible-inventory -i hosts.yaml --list >list.json
#   ansible-inventory -i hosts.yaml --list --export >export.json
all:
  vars: {ansible_user: deploy, domain: example.com}
  hosts:
    lonely:
  children:
    production:
      vars: {ansible_port: 2022}
      children:
        kv:
          vars: {ansible_port: 2023}
          hosts:
            kv[1:2]:
            kv3: {ansible_host: 10.0.0.3, ansible_ssh_host: 10.9.9.9, ansible_ssh_port: "22", ansible_ssh_user: old, ansible_password: hunter2}
    empty:
    odd:
      hosts:
        computed: {ansible_host: "{{ lookup('env', 'ADDRESS') }}"}
        short: {ansible_host: "{{ inventory_hostname }}.{{ domain }}"}
        unsafe: {ansible_host: !unsafe 10.0.0.7}
        leaky: {ansible_host: "{{ ansible_password }}", ansible_password: hunter2}
        url: {ansible_host: "root:hunter2@10.0.0.8"}
        windows: {ansible_connection: winrm}
        paramiko: {ansible_connection: ansible.builtin.paramiko_ssh}
        jumped: {ansible_ssh_common_args: "-o ProxyCommand='touch ran'"}
        "-oProxyCommand=x":
        "2001:db8::1":
        six: {ansible_host: "2001:db8::2", ansible_port: 2222}
        "port:2200":
        vaulted:
          ansible_user: !vault |
            $ANSIBLE_VAULT;1.1;AES256
            3132
