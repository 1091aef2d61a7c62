---
- name: Provision a site host
  hosts: all
  pre_tasks:
    - name: Claim the host
      vt_step: {name: begin}
  roles:
    - packages
    - security
    - nginx
    - php
    - databases
  post_tasks:
    - name: Start the services
      vt_step: {name: host_services}
    - name: Configure outgoing mail
      vt_step: {name: mail_relay}
    - name: Update the configuration of the host and its environments
      vt_step: {name: host_update}
    - name: Install WP-CLI
      vt_step: {name: wp_cli_install}
