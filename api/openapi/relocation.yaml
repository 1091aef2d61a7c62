# Generated from RelocationFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/placement/explain/vms/{vm_id}:
    get:
      operationId: placement.explain_vm
      summary: Explain the placement of a VM
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PlacementExplanation" }
  /v1/placement/explain/instances/{instance_id}:
    get:
      operationId: placement.explain_instance
      summary: Explain the placement of an instance
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PlacementExplanation" }
  /v1/placement/explain/envs/{env_id}/processes/{process_type}:
    get:
      operationId: placement.explain_process
      summary: Explain where one more instance of a process would be placed
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PlacementExplanation" }
  /v1/nodes/{node_id}/drain-status:
    get:
      operationId: nodes.drain_status
      summary: "List the workloads on a draining node, and why they have not moved"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DrainStatus" }
  /v1/rebalance/plan:
    get:
      operationId: rebalance.plan
      summary: List the migrations that the rebalancer would start
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RebalancePlan" }
  /v1/rebalance/run:
    post:
      operationId: rebalance.run
      summary: "Start the first migrations of the plan; the receipt lists their operations, and the resource is the remaining plan"
      responses:
        "200": { $ref: "#/components/responses/RebalancePlanMutation" }
components:
  responses:
    RebalancePlanMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/RebalancePlan" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    PlacementScore:
      type: object
      properties:
        total: { type: integer }
        group: { type: integer }
        domain: { type: integer }
        memory: { type: integer }
        cpu: { type: integer }
        health: { type: integer }
        affinity: { type: integer }
      required: [total, group, domain, memory, cpu, health, affinity]
    PlacementVerdict:
      type: object
      properties:
        node_id: { type: string }
        node_name: { type: string }
        score: { $ref: "#/components/schemas/PlacementScore", description: Absent if the node failed a filter. }
        reason_code: { type: string, description: The first filter that the node failed. }
        detail: { type: string }
      required: [node_id, node_name]
    PlacementExplanation:
      type: object
      properties:
        name: { type: string, description: "The name of the VM, or the process type." }
        policy: { type: string }
        strategy: { enum: [spread, binpack, most_free] }
        current_node_id: { type: string, description: The node that the workload is on. }
        chosen_node_id: { type: string, description: The node that the scheduler would choose. Absent if none fits. }
        reason_code: { type: string, description: Why no node fits. }
        detail: { type: string }
        nodes:
          type: array
          items: { $ref: "#/components/schemas/PlacementVerdict" }
          description: "The eligible nodes by descending score, then the others."
      required: [name, strategy, nodes]
    DrainWorkload:
      type: object
      properties:
        kind: { enum: [instance, vm, template] }
        id: { type: string }
        name: { type: string, description: "The name of a VM or template, or the process type of an instance." }
        running: { type: boolean, description: False if only its disk is on the node. }
        progress: { enum: [moving, stopping, waiting, blocked], description: Only blocked requires intervention. }
        target_node_id: { type: string }
        reason_code: { type: string }
        detail: { type: string }
        fix: { type: string }
      required: [kind, id, name, running, progress]
    DrainStatus:
      type: object
      properties:
        node_id: { type: string }
        draining: { type: boolean, description: "If false, the list is empty." }
        forced: { type: boolean, description: Whether instances with volumes and VMs that cannot move are stopped. }
        workloads:
          type: array
          items: { $ref: "#/components/schemas/DrainWorkload" }
      required: [node_id, draining, forced, workloads]
    RebalanceMove:
      type: object
      properties:
        vm_id: { type: string }
        vm_name: { type: string }
        from_node_id: { type: string }
        to_node_id: { type: string }
        cause: { enum: [policy_violated, better_score] }
        gain_percent: { type: integer }
      required: [vm_id, vm_name, from_node_id, to_node_id, cause, gain_percent]
    RebalancePlan:
      type: object
      properties:
        automatic: { type: boolean, description: "Whether the leader runs the plan periodically (scheduler.rebalance)." }
        min_gain_percent: { type: integer, description: "The increase of a VM's score that justifies a move." }
        free_slots: { type: integer, description: How many more migrations may start now. }
        running_migrations: { type: integer, description: The number of migrations that are running in the cluster. }
        paused_because: { type: string, description: Why nothing is planned at the moment. }
        moves:
          type: array
          items: { $ref: "#/components/schemas/RebalanceMove" }
          description: "In order; each assumes that those before it have finished."
        resting_vms: { type: integer, description: "The number of running VMs that are left alone after a recent migration (scheduler.rebalance_rest_hours)." }
      required: [automatic, min_gain_percent, free_slots, running_migrations, moves, resting_vms]
