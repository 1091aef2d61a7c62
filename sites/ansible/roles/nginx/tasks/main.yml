---
- name: Remove nginx's default site
  ansible.builtin.file:
    path: /etc/nginx/sites-enabled/default
    state: absent

- name: Configure nginx, log rotation and the cache purge service
  ansible.builtin.copy:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    mode: "0644"
  loop:
    - {src: logrotate.conf, dest: /etc/logrotate.d/vt-sites}
    - {src: vt-purge.socket, dest: /etc/systemd/system/vt-purge.socket}
    - {src: vt-purge.service, dest: /etc/systemd/system/vt-purge.service}

- name: Check for IPv6
  ansible.builtin.stat:
    path: /proc/net/if_inet6
    get_checksum: false
  register: nginx_ipv6

- name: Configure nginx's default server
  ansible.builtin.template:
    src: http.conf.j2
    dest: /etc/nginx/conf.d/00-vt.conf
    mode: "0644"
