---
- name: Restore an environment that its host does not have
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Obtain the certificate for preview URLs
      vt_step: {name: preview_certificate}
      when: vt_request.settings.dns01 is defined
    - name: Configure the environment
      vt_step: {name: env_configure}
    - name: Restore the backup
      vt_step: {name: env_restore}
