---
- name: Prepare the host for a job that starts with a query or a stream
  hosts: all
  tasks:
    - name: Prepare the host
      vt_step: {name: begin}
