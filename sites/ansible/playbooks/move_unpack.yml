---
- name: Extract the first pass of a move
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Extract the files
      vt_step: {name: move_unpack}
