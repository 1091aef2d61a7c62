---
- name: Pause the sites that were recovered on other hosts
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Pause outdated copies
      vt_step: {name: host_fence}
