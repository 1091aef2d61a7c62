---
- name: Return a failed environment to service
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: End the write pause of an interrupted move
      vt_step: {name: move_resume}
    - name: Configure the environment
      vt_step: {name: env_configure}
    - name: Check the release and its health
      vt_step: {name: env_verify}
