---
- name: Close a site on its previous host
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Forward requests to the new host
      vt_step: {name: move_seal}
