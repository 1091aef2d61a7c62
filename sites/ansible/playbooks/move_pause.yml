---
- name: Pause an environment for the final pass of a move
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Pause writes
      vt_step: {name: move_pause}
