# Alert rules for vt. They expect the scrape jobs vt-server, vt-agent and vt-edge; see prometheus.yml.
groups:
  - name: vt-servers
    rules:
      - alert: VtControlPlaneDown
        expr: absent(vt_server_ready == 1)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No server is ready"
          runbook: docs/operations/troubleshooting.md#vtcontrolplanedown
      - alert: VtServerDown
        expr: up{job="vt-server"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Server {{ $labels.instance }} cannot be scraped"
          runbook: docs/operations/troubleshooting.md#vtserverdown
      - alert: VtServerNotReady
        expr: vt_server_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Server {{ $labels.instance }} is not ready"
          runbook: docs/operations/troubleshooting.md#vtservernotready
      - alert: VtNoLeader
        expr: max without (instance) (vt_server_leader) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No server is the leader"
          runbook: docs/operations/troubleshooting.md#vtnoleader
      - alert: VtEventChainBroken
        expr: vt_chain_mismatch_total > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The event log of server {{ $labels.instance }} fails verification"
          runbook: docs/operations/troubleshooting.md#vteventchainbroken
      - alert: VtMasterKeyMissing
        expr: vt_master_key_ok == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Server {{ $labels.instance }} does not have the master key"
          runbook: docs/operations/troubleshooting.md#vtmasterkeymissing
      - alert: VtApiErrors
        expr: |-
          sum without (method, route_template, code) (rate(vt_http_requests_total{code=~"5.."}[5m]))
            / sum without (method, route_template, code) (rate(vt_http_requests_total[5m])) > 0.05
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "More than 5% of the API requests to {{ $labels.instance }} fail"
          runbook: docs/operations/troubleshooting.md#vtapierrors
      - alert: VtEventLogSlow
        expr: histogram_quantile(0.99, sum without (mode, result) (rate(vt_log_append_seconds_bucket[5m]))) > 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Writes to the event log of {{ $labels.instance }} take more than 1 s"
          runbook: docs/operations/troubleshooting.md#vteventlogslow
      - alert: VtReconcilerFailing
        expr: |-
          rate(vt_reconcile_runs_total{result="failed"}[10m]) > 0
            unless ignoring (result) rate(vt_reconcile_runs_total{result="ok"}[10m]) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Every run of the reconciler {{ $labels.kind }} fails"
          runbook: docs/operations/troubleshooting.md#vtreconcilerfailing
      - alert: VtViewLagging
        expr: vt_projection_lag_events > 5000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The view {{ $labels.projection }} on {{ $labels.instance }} is {{ $value }} events behind"
          runbook: docs/operations/troubleshooting.md#vtviewlagging
      - alert: VtSecretDeliveryFailing
        expr: sum without (instance, result) (rate(vt_secret_delivery_seconds_count{result="refused"}[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Nodes cannot get secrets: {{ $labels.reason }}"
          runbook: docs/operations/troubleshooting.md#vtsecretdeliveryfailing
  - name: vt-nodes
    rules:
      - alert: VtNodeOffline
        expr: max without (instance) (vt_nodes{state="offline"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Offline nodes: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtnodeoffline
      - alert: VtManyNodesOffline
        expr: |-
          sum without (state) (max without (instance) (vt_nodes{state=~"offline|suspect"}))
            / sum without (state) (max without (instance) (vt_nodes)) > 0.2
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "More than 20% of the nodes are offline or suspect"
          runbook: docs/operations/troubleshooting.md#vtmanynodesoffline
      - alert: VtAgentDown
        expr: up{job="vt-agent"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Agent {{ $labels.instance }} cannot be scraped"
          runbook: docs/operations/troubleshooting.md#vtagentdown
      - alert: VtAgentDisconnected
        expr: vt_agent_servers_connected == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Agent {{ $labels.instance }} is not connected to any server"
          runbook: docs/operations/troubleshooting.md#vtagentdisconnected
      - alert: VtNodeCondition
        expr: vt_agent_conditions > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.instance }} has the condition {{ $labels.code }}"
          runbook: docs/operations/troubleshooting.md#vtnodecondition
      - alert: VtNodeMemoryLow
        expr: vt_agent_host_memory_bytes{what="available"} / ignoring (what) vt_agent_host_memory_bytes{what="total"} < 0.05
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.instance }} has less than 5% of its memory available"
          runbook: docs/operations/troubleshooting.md#vtnodememorylow
      - alert: VtNetworkCondition
        expr: max without (instance) (vt_network_conditions) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The overlay network has the condition {{ $labels.code }}"
          runbook: docs/operations/troubleshooting.md#vtnetworkcondition
  - name: vt-workloads
    rules:
      - alert: VtInstancesFailed
        expr: max without (instance) (vt_instances{state="failed"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Failed instances with the driver {{ $labels.driver }}: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtinstancesfailed
      - alert: VtProcessBlocked
        expr: max without (instance) (vt_processes_blocked) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Processes cannot be scheduled: {{ $labels.reason }}"
          runbook: docs/operations/troubleshooting.md#vtprocessblocked
      - alert: VtVmError
        expr: max without (instance) (vt_vms{state="error"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Standalone VMs in the state error: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtvmerror
      - alert: VtHaVmDown
        expr: max without (instance) (vt_ha_vms{state=~"fence_pending|restarting|restart_limit|unprotected"}) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Highly available VMs that are down in the state {{ $labels.state }}: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vthavmdown
      - alert: VtHaVmUnprotected
        expr: max without (instance) (vt_ha_vms{state=~"pending|no_backup|no_witness"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "Highly available VMs that cannot fail over in the state {{ $labels.state }}: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vthavmunprotected
      - alert: VtWorkloadLogsDropped
        expr: max without (instance) (delta(vt_workload_log_dropped{reason!="slow_reader"}[10m])) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Log lines of workloads are being dropped: {{ $labels.reason }}"
          runbook: docs/operations/troubleshooting.md#vtworkloadlogsdropped
  - name: vt-storage
    rules:
      - alert: VtDiskFilling
        expr: max without (instance) (vt_machine_disks{state="low"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Nearly full disks of the role {{ $labels.role }}: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtdiskfilling
      - alert: VtDiskFull
        expr: max without (instance) (vt_machine_disks{state="full"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Full disks of the role {{ $labels.role }}: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtdiskfull
      - alert: VtPoolFilling
        expr: max without (instance) (vt_pools{state="filling"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "Storage pools that are filling up: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtpoolfilling
      - alert: VtPoolUnusable
        expr: max without (instance) (vt_pools{state=~"low|degraded"}) > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "Storage pools in the state {{ $labels.state }}: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtpoolunusable
      - alert: VtBackupStale
        expr: max without (instance) (vt_backup_stale_volumes) > 0
        for: 1h
        labels: { severity: critical }
        annotations:
          summary: "Volumes without a backup in the last 48 hours: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtbackupstale
      - alert: VtControlPlaneBackupBehind
        expr: min without (instance) (vt_control_plane_backup_lag_seconds) > 300
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The backup of the control plane is {{ $value | humanizeDuration }} behind"
          runbook: docs/operations/troubleshooting.md#vtcontrolplanebackupbehind
      - alert: VtVmBackupOverdue
        expr: max without (instance) (vt_vm_backups_overdue) > 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: "VMs that have missed two scheduled backups in a row: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtvmbackupoverdue
      - alert: VtVolumeJobStuck
        expr: max without (instance) (vt_volume_job_age_max_seconds) > 6 * 3600
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "A {{ $labels.job_type }} of a volume has not finished after 6 hours"
          runbook: docs/operations/troubleshooting.md#vtvolumejobstuck
  - name: vt-sites
    rules:
      - alert: VtSiteHostUnreachable
        expr: max without (instance) (vt_site_hosts{state="unreachable"}) > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "Site hosts that refuse SSH or do not answer: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtsitehostunreachable
      - alert: VtSiteDown
        expr: max without (instance) (vt_site_uptime{state="down"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Sites that do not serve their home page: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtsitedown
      - alert: VtSiteFailed
        expr: max without (instance) (vt_sites{state="failed"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Sites in the state failed: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtsitefailed
      - alert: VtSiteJobsFailing
        expr: sum without (instance, result) (increase(vt_site_job_attempt_seconds_count{result="failed"}[1h])) > 2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Site jobs of the type {{ $labels.kind }} fail repeatedly"
          runbook: docs/operations/troubleshooting.md#vtsitejobsfailing
      - alert: VtSiteJobsStuck
        expr: |-
          max without (instance, state) (vt_site_jobs{state="queued"}) > 0
            unless sum without (instance, kind, result) (increase(vt_site_job_attempt_seconds_count[30m])) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "Site jobs are queued, and no job has ended for an hour"
          runbook: docs/operations/troubleshooting.md#vtsitejobsstuck
  - name: vt-edges
    rules:
      - alert: VtAllEdgesDown
        expr: max without (instance) (up{job="vt-edge"}) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No edge can be scraped"
          runbook: docs/operations/troubleshooting.md#vtalledgesdown
      - alert: VtEdgeDown
        expr: up{job="vt-edge"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Edge {{ $labels.instance }} cannot be scraped"
          runbook: docs/operations/troubleshooting.md#vtedgedown
      - alert: VtEdgeNotReady
        expr: vt_edge_ready == 0 unless vt_edge_draining == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Edge {{ $labels.instance }} is not ready"
          runbook: docs/operations/troubleshooting.md#vtedgenotready
      - alert: VtEdgeDisconnected
        expr: vt_edge_server_connected == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Edge {{ $labels.instance }} is not connected to any server"
          runbook: docs/operations/troubleshooting.md#vtedgedisconnected
      - alert: VtEdgeProxyRestarting
        expr: increase(vt_edge_http_proxy_restarts_total[15m]) > 2
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The HTTP proxy of edge {{ $labels.instance }} restarts repeatedly"
          runbook: docs/operations/troubleshooting.md#vtedgeproxyrestarting
      - alert: VtBackendsUnreachable
        expr: |-
          (sum without (reason) (rate(vt_edge_connect_failures_total[5m])) > 0.1
            and sum without (reason) (rate(vt_edge_connect_failures_total[5m])) > 0.05 * rate(vt_edge_connect_seconds_count[5m]))
          or (rate(vt_edge_http_connect_failures_total[5m]) > 0.1
            and rate(vt_edge_http_connect_failures_total[5m]) > 0.05 * rate(vt_edge_http_request_seconds_count[5m]))
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Edge {{ $labels.instance }} often fails to connect to instances"
          runbook: docs/operations/troubleshooting.md#vtbackendsunreachable
      - alert: VtEdgeHttpErrors
        expr: |-
          sum without (code) (rate(vt_edge_http_requests_total{code="5xx"}[5m])) > 0.1
            and sum without (code) (rate(vt_edge_http_requests_total{code="5xx"}[5m]))
              > 0.05 * sum without (code) (rate(vt_edge_http_requests_total[5m]))
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "More than 5% of the HTTP requests at edge {{ $labels.instance }} fail"
          runbook: docs/operations/troubleshooting.md#vtedgehttperrors
  - name: vt-certificates
    rules:
      - alert: VtCertificateExpiring
        expr: min without (instance) (vt_certificate_expiry_timestamp_seconds) - time() < 7 * 86400
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: "A certificate of a route ({{ $labels.kind }}) has expired or expires within 7 days"
          runbook: docs/operations/troubleshooting.md#vtcertificateexpiring
      - alert: VtCertificateFailing
        expr: max without (instance) (vt_certificates{state=~"failed|renewal_failed"}) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "Certificates of routes in the state {{ $labels.state }}: {{ $value }}"
          runbook: docs/operations/troubleshooting.md#vtcertificatefailing
      - alert: VtApiCertificateExpiring
        expr: vt_api_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The certificate for the public name of {{ $labels.instance }} expires within 14 days"
          runbook: docs/operations/troubleshooting.md#vtapicertificateexpiring
      - alert: VtMachineCertificateExpiring
        expr: vt_machine_certificate_expiry_timestamp_seconds - time() < 5 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The cluster certificate of {{ $labels.instance }} expires within 5 days"
          runbook: docs/operations/troubleshooting.md#vtmachinecertificateexpiring
      - alert: VtCaExpiring
        expr: min without (instance) (vt_ca_expiry_timestamp_seconds) - time() < 90 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The cluster's CA expires within 90 days"
          runbook: docs/operations/troubleshooting.md#vtcaexpiring
