---
- name: Complete the copy of an environment
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Install the files, database and certificates
      vt_step: {name: move_arrive}
