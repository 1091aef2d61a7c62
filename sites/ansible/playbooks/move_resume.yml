---
- name: Serve a site on the host that has it
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Resume writes
      vt_step: {name: move_resume}
