# Unit tests of the alert rules, for promtool. Each fault lasts 150 minutes: its alert must fire before the end and clear after it.
rule_files: [../../monitoring/prometheus/alerts.yml]
tests:
  - name: VtControlPlaneDown
    interval: 1m
    input_series:
      - { series: 'vt_server_ready{job="vt-server",instance="s1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtControlPlaneDown",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtControlPlaneDown",alertstate="firing"})', eval_time: 4h }
  - name: VtServerDown
    interval: 1m
    input_series:
      - { series: 'up{job="vt-server",instance="s1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtServerDown",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtServerDown",alertstate="firing"})', eval_time: 4h }
  - name: VtServerNotReady
    interval: 1m
    input_series:
      - { series: 'vt_server_ready{job="vt-server",instance="s1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtServerNotReady",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtServerNotReady",alertstate="firing"})', eval_time: 4h }
  - name: VtNoLeader
    interval: 1m
    input_series:
      - { series: 'vt_server_leader{job="vt-server",instance="s1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtNoLeader",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtNoLeader",alertstate="firing"})', eval_time: 4h }
  - name: VtEventChainBroken
    interval: 1m
    input_series:
      - { series: 'vt_chain_mismatch_total{job="vt-server",instance="s1"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtEventChainBroken",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtEventChainBroken",alertstate="firing"})', eval_time: 4h }
  - name: VtMasterKeyMissing
    interval: 1m
    input_series:
      - { series: 'vt_master_key_ok{job="vt-server",instance="s1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtMasterKeyMissing",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtMasterKeyMissing",alertstate="firing"})', eval_time: 4h }
  - name: VtApiErrors
    interval: 1m
    input_series:
      - { series: 'vt_http_requests_total{job="vt-server",instance="s1",code="500"}', values: 0+10x150 1500+0x120 }
      - { series: 'vt_http_requests_total{job="vt-server",instance="s1",code="200"}', values: 0+60x271 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtApiErrors",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtApiErrors",alertstate="firing"})', eval_time: 4h }
  - name: VtEventLogSlow
    interval: 1m
    input_series:
      - { series: 'vt_log_append_seconds_bucket{job="vt-server",instance="s1",le="1.0"}', values: 0+0x150 0+60x120 }
      - { series: 'vt_log_append_seconds_bucket{job="vt-server",instance="s1",le="5.0"}', values: 0+60x271 }
      - { series: 'vt_log_append_seconds_bucket{job="vt-server",instance="s1",le="+Inf"}', values: 0+60x271 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtEventLogSlow",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtEventLogSlow",alertstate="firing"})', eval_time: 4h }
  - name: VtReconcilerFailing
    interval: 1m
    input_series:
      - { series: 'vt_reconcile_runs_total{job="vt-server",instance="s1",kind="scheduler",result="failed"}', values: 0+2x271 }
      - { series: 'vt_reconcile_runs_total{job="vt-server",instance="s1",kind="scheduler",result="ok"}', values: 0+0x150 0+2x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtReconcilerFailing",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtReconcilerFailing",alertstate="firing"})', eval_time: 4h }
  - name: VtViewLagging
    interval: 1m
    input_series:
      - { series: 'vt_projection_lag_events{job="vt-server",instance="s1",projection="audit"}', values: 6000x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtViewLagging",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtViewLagging",alertstate="firing"})', eval_time: 4h }
  - name: VtSecretDeliveryFailing
    interval: 1m
    input_series:
      - { series: 'vt_secret_delivery_seconds_count{job="vt-server",instance="s1",result="refused",reason="master_key_unavailable"}', values: 0+2x150 300+0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtSecretDeliveryFailing",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtSecretDeliveryFailing",alertstate="firing"})', eval_time: 4h }
  - name: VtNodeOffline
    interval: 1m
    input_series:
      - { series: 'vt_nodes{job="vt-server",instance="s1",state="offline"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtNodeOffline",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtNodeOffline",alertstate="firing"})', eval_time: 4h }
  - name: VtManyNodesOffline
    interval: 1m
    input_series:
      - { series: 'vt_nodes{job="vt-server",instance="s1",state="offline"}', values: 1x150 1x120 }
      - { series: 'vt_nodes{job="vt-server",instance="s1",state="suspect"}', values: 2x150 0x120 }
      - { series: 'vt_nodes{job="vt-server",instance="s1",state="online"}', values: 7x150 9x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtManyNodesOffline",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtManyNodesOffline",alertstate="firing"})', eval_time: 4h }
  - name: VtAgentDown
    interval: 1m
    input_series:
      - { series: 'up{job="vt-agent",instance="n1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtAgentDown",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtAgentDown",alertstate="firing"})', eval_time: 4h }
  - name: VtAgentDisconnected
    interval: 1m
    input_series:
      - { series: 'vt_agent_servers_connected{job="vt-agent",instance="n1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtAgentDisconnected",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtAgentDisconnected",alertstate="firing"})', eval_time: 4h }
  - name: VtNodeCondition
    interval: 1m
    input_series:
      - { series: 'vt_agent_conditions{job="vt-agent",instance="n1",code="isolation_failed"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtNodeCondition",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtNodeCondition",alertstate="firing"})', eval_time: 4h }
  - name: VtNodeMemoryLow
    interval: 1m
    input_series:
      - { series: 'vt_agent_host_memory_bytes{job="vt-agent",instance="n1",what="available"}', values: 4x150 50x120 }
      - { series: 'vt_agent_host_memory_bytes{job="vt-agent",instance="n1",what="total"}', values: 100x150 100x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtNodeMemoryLow",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtNodeMemoryLow",alertstate="firing"})', eval_time: 4h }
  - name: VtNetworkCondition
    interval: 1m
    input_series:
      - { series: 'vt_network_conditions{job="vt-server",instance="s1",code="overlay_partition"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtNetworkCondition",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtNetworkCondition",alertstate="firing"})', eval_time: 4h }
  - name: VtInstancesFailed
    interval: 1m
    input_series:
      - { series: 'vt_instances{job="vt-server",instance="s1",state="failed",driver="qemu"}', values: 2x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtInstancesFailed",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtInstancesFailed",alertstate="firing"})', eval_time: 4h }
  - name: VtProcessBlocked
    interval: 1m
    input_series:
      - { series: 'vt_processes_blocked{job="vt-server",instance="s1",reason="no_capacity"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtProcessBlocked",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtProcessBlocked",alertstate="firing"})', eval_time: 4h }
  - name: VtVmError
    interval: 1m
    input_series:
      - { series: 'vt_vms{job="vt-server",instance="s1",state="error"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtVmError",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtVmError",alertstate="firing"})', eval_time: 4h }
  - name: VtHaVmDown
    interval: 1m
    input_series:
      - { series: 'vt_ha_vms{job="vt-server",instance="s1",state="fence_pending"}', values: 1x150 0x120 }
      - { series: 'vt_ha_vms{job="vt-server",instance="s1",state="protected"}', values: 1x270 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtHaVmDown",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtHaVmDown",alertstate="firing"})', eval_time: 4h }
  - name: VtHaVmUnprotected
    interval: 1m
    input_series:
      - { series: 'vt_ha_vms{job="vt-server",instance="s1",state="no_backup"}', values: 1x150 0x120 }
      - { series: 'vt_ha_vms{job="vt-server",instance="s1",state="protected"}', values: 1x270 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtHaVmUnprotected",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtHaVmUnprotected",alertstate="firing"})', eval_time: 4h }
  - name: VtWorkloadLogsDropped
    interval: 1m
    input_series:
      - { series: 'vt_workload_log_dropped{job="vt-server",instance="s1",reason="rate"}', values: 0+100x150 15000+0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtWorkloadLogsDropped",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtWorkloadLogsDropped",alertstate="firing"})', eval_time: 4h }
  - name: VtDiskFilling
    interval: 1m
    input_series:
      - { series: 'vt_machine_disks{job="vt-server",instance="s1",role="server",state="low"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtDiskFilling",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtDiskFilling",alertstate="firing"})', eval_time: 4h }
  - name: VtDiskFull
    interval: 1m
    input_series:
      - { series: 'vt_machine_disks{job="vt-server",instance="s1",role="server",state="full"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtDiskFull",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtDiskFull",alertstate="firing"})', eval_time: 4h }
  - name: VtPoolFilling
    interval: 1m
    input_series:
      - { series: 'vt_pools{job="vt-server",instance="s1",state="filling"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtPoolFilling",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtPoolFilling",alertstate="firing"})', eval_time: 4h }
  - name: VtPoolUnusable
    interval: 1m
    input_series:
      - { series: 'vt_pools{job="vt-server",instance="s1",state="low"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtPoolUnusable",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtPoolUnusable",alertstate="firing"})', eval_time: 4h }
  - name: VtBackupStale
    interval: 1m
    input_series:
      - { series: 'vt_backup_stale_volumes{job="vt-server",instance="s1"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtBackupStale",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtBackupStale",alertstate="firing"})', eval_time: 4h }
  - name: VtControlPlaneBackupBehind
    interval: 1m
    input_series:
      - { series: 'vt_control_plane_backup_lag_seconds{job="vt-server",instance="s1"}', values: 0+60x150 20x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtControlPlaneBackupBehind",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtControlPlaneBackupBehind",alertstate="firing"})', eval_time: 4h }
  - name: VtVmBackupOverdue
    interval: 1m
    input_series:
      - { series: 'vt_vm_backups_overdue{job="vt-server",instance="s1"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtVmBackupOverdue",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtVmBackupOverdue",alertstate="firing"})', eval_time: 4h }
  - name: VtVolumeJobStuck
    interval: 1m
    input_series:
      - { series: 'vt_volume_job_age_max_seconds{job="vt-server",instance="s1",job_type="backup"}', values: 30000x150 60x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtVolumeJobStuck",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtVolumeJobStuck",alertstate="firing"})', eval_time: 4h }
  - name: VtSiteHostUnreachable
    interval: 1m
    input_series:
      - { series: 'vt_site_hosts{job="vt-server",instance="s1",state="unreachable"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtSiteHostUnreachable",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtSiteHostUnreachable",alertstate="firing"})', eval_time: 4h }
  - name: VtSiteDown
    interval: 1m
    input_series:
      - { series: 'vt_site_uptime{job="vt-server",instance="s1",state="down"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtSiteDown",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtSiteDown",alertstate="firing"})', eval_time: 4h }
  - name: VtSiteFailed
    interval: 1m
    input_series:
      - { series: 'vt_sites{job="vt-server",instance="s1",state="failed"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtSiteFailed",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtSiteFailed",alertstate="firing"})', eval_time: 4h }
  - name: VtSiteJobsFailing
    interval: 1m
    input_series:
      - { series: 'vt_site_job_attempt_seconds_count{job="vt-server",instance="s1",kind="backup",result="failed"}', values: 0+1x150 150+0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtSiteJobsFailing",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtSiteJobsFailing",alertstate="firing"})', eval_time: 4h }
  - name: VtSiteJobsStuck
    interval: 1m
    input_series:
      - { series: 'vt_site_jobs{job="vt-server",instance="s1",state="queued"}', values: 0+1x271 }
      - { series: 'vt_site_job_attempt_seconds_count{job="vt-server",instance="s1",kind="backup",result="succeeded"}', values: 0+0x150 0+1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtSiteJobsStuck",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtSiteJobsStuck",alertstate="firing"})', eval_time: 4h }
  - name: VtAllEdgesDown
    interval: 1m
    input_series:
      - { series: 'up{job="vt-edge",instance="e1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtAllEdgesDown",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtAllEdgesDown",alertstate="firing"})', eval_time: 4h }
  - name: VtEdgeDown
    interval: 1m
    input_series:
      - { series: 'up{job="vt-edge",instance="e1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtEdgeDown",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtEdgeDown",alertstate="firing"})', eval_time: 4h }
  - name: VtEdgeNotReady
    interval: 1m
    input_series:
      - { series: 'vt_edge_ready{job="vt-edge",instance="e1"}', values: 0x150 0x120 }
      - { series: 'vt_edge_draining{job="vt-edge",instance="e1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtEdgeNotReady",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtEdgeNotReady",alertstate="firing"})', eval_time: 4h }
  - name: VtEdgeDisconnected
    interval: 1m
    input_series:
      - { series: 'vt_edge_server_connected{job="vt-edge",instance="e1"}', values: 0x150 1x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtEdgeDisconnected",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtEdgeDisconnected",alertstate="firing"})', eval_time: 4h }
  - name: VtEdgeProxyRestarting
    interval: 1m
    input_series:
      - { series: 'vt_edge_http_proxy_restarts_total{job="vt-edge",instance="e1"}', values: 0+1x150 150+0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtEdgeProxyRestarting",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtEdgeProxyRestarting",alertstate="firing"})', eval_time: 4h }
  - name: VtBackendsUnreachable
    interval: 1m
    input_series:
      - { series: 'vt_edge_connect_failures_total{job="vt-edge",instance="e1",reason="timeout"}', values: 0+30x150 4500+0x120 }
      - { series: 'vt_edge_connect_seconds_count{job="vt-edge",instance="e1"}', values: 0+60x271 }
      - { series: 'vt_edge_http_connect_failures_total{job="vt-edge",instance="e2"}', values: 0+30x150 4500+0x120 }
      - { series: 'vt_edge_http_request_seconds_count{job="vt-edge",instance="e2"}', values: 0+60x271 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtBackendsUnreachable",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 2 }] }
      - { expr: 'count(ALERTS{alertname="VtBackendsUnreachable",alertstate="firing"})', eval_time: 4h }
  - name: VtEdgeHttpErrors
    interval: 1m
    input_series:
      - { series: 'vt_edge_http_requests_total{job="vt-edge",instance="e1",code="5xx"}', values: 0+30x150 4500+0x120 }
      - { series: 'vt_edge_http_requests_total{job="vt-edge",instance="e1",code="2xx"}', values: 0+60x271 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtEdgeHttpErrors",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtEdgeHttpErrors",alertstate="firing"})', eval_time: 4h }
  - name: VtCertificateExpiring
    interval: 1m
    input_series:
      - { series: 'vt_certificate_expiry_timestamp_seconds{job="vt-server",instance="s1",kind="uploaded"}', values: 86400x150 9000000x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtCertificateExpiring",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtCertificateExpiring",alertstate="firing"})', eval_time: 4h }
  - name: VtCertificateFailing
    interval: 1m
    input_series:
      - { series: 'vt_certificates{job="vt-server",instance="s1",state="renewal_failed"}', values: 1x150 0x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtCertificateFailing",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtCertificateFailing",alertstate="firing"})', eval_time: 4h }
  - name: VtApiCertificateExpiring
    interval: 1m
    input_series:
      - { series: 'vt_api_certificate_expiry_timestamp_seconds{job="vt-server",instance="s1"}', values: 86400x150 9000000x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtApiCertificateExpiring",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtApiCertificateExpiring",alertstate="firing"})', eval_time: 4h }
  - name: VtMachineCertificateExpiring
    interval: 1m
    input_series:
      - { series: 'vt_machine_certificate_expiry_timestamp_seconds{job="vt-agent",instance="n1"}', values: 86400x150 9000000x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtMachineCertificateExpiring",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtMachineCertificateExpiring",alertstate="firing"})', eval_time: 4h }
  - name: VtCaExpiring
    interval: 1m
    input_series:
      - { series: 'vt_ca_expiry_timestamp_seconds{job="vt-server",instance="s1"}', values: 86400x150 90000000x120 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertname="VtCaExpiring",alertstate="firing"})', eval_time: 2h, exp_samples: [{ value: 1 }] }
      - { expr: 'count(ALERTS{alertname="VtCaExpiring",alertstate="firing"})', eval_time: 4h }
