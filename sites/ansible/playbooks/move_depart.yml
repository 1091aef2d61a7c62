---
- name: Prepare an environment to leave its host
  hosts: all
  tasks:
    - name: Claim the host
      vt_step: {name: begin}
    - name: Configure the environment
      vt_step: {name: env_configure}
    - name: Check its health and the route to the new host
      vt_step: {name: move_depart}
