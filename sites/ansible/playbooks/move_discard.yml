---
- name: Delete the copies of a site that is on another host
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Delete the copies on this host
      vt_step: {name: move_discard}
