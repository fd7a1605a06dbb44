# SPDX-License-Identifier: GPL-3.0-or-later
# The Ansible peer of the procedure etcd-upgrade. hosts.sh lists the leader last in the inventory. For `checks`, see hosts-checks.sh.
- hosts: all
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Copy the package
      copy: {src: "{{ package }}", dest: /var/tmp/copy}
    - name: Check the host and secure the installed version
      command: {cmd: sh -es prepare, stdin: "{{ lookup('file', checks) }}"}
    - name: Take a snapshot
      command: {cmd: sh -es snapshot, stdin: "{{ lookup('file', checks) }}"}
      run_once: true
    - name: Download the snapshot
      fetch: {src: /var/tmp/snapshot.db, dest: "{{ snapshot }}", flat: true}
      run_once: true

- hosts: all
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Check the cluster and the host
      command: {cmd: sh -es before, stdin: "{{ lookup('file', checks) }}"}
    - name: Move the leadership
      command: etcdctl move-leader {{ successor }}
      when: inventory_hostname == leader
    - name: Install the package
      command: dpkg --force-confdef --force-confold --install /var/lib/peer/package/etcd.deb
    - name: Wait until the cluster is healthy, and check that nothing is missing
      command: {cmd: sh -es after, stdin: "{{ lookup('file', checks) }}"}
