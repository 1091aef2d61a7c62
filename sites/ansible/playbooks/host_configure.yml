---
- name: Apply an org's settings to a host
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Configure outgoing mail
      vt_step: {name: mail_relay}
    - name: Update the configuration of the host and its environments
      vt_step: {name: host_update}
    - name: Install WP-CLI
      vt_step: {name: wp_cli_install}
