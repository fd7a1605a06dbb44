# SPDX-License-Identifier: GPL-3.0-or-later
# The Ansible peer of the procedure etcd-upgrade. hosts.sh lists the leader last in the inventory.
- hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Take a snapshot
      command: etcdctl snapshot save /var/tmp/snapshot.db
      run_once: true
    - name: Download the snapshot
      fetch: {src: /var/tmp/snapshot.db, dest: "{{ snapshot }}", flat: true}
      run_once: true
    - name: Copy the package
      copy: {src: "{{ package }}", dest: /var/tmp/etcd.deb}

- hosts: all
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Check the cluster
      command: etcdctl endpoint health --cluster
    - name: Move the leadership
      command: etcdctl move-leader {{ successor }}
      when: inventory_hostname == leader
    - name: Install the package
      command: dpkg --force-confdef --force-confold --install /var/tmp/etcd.deb
    - name: Wait until the cluster is healthy
      command: etcdctl endpoint health --cluster
      register: health
      until: health.rc == 0
      retries: 60
      delay: 1
