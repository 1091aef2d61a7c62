---
- name: Prepare a host to receive an environment
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Obtain the certificate for preview URLs
      vt_step: {name: preview_certificate}
      when: vt_request.settings.dns01 is defined
    - name: Create the empty environment
      vt_step: {name: move_prepare}
