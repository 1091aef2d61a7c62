# Generated from OrphanFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/cluster/recovery:
    get:
      operationId: cluster.recovery.get
      summary: Get the nodes for which a restored cluster is waiting
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RecoveryStatus" }
  /v1/cluster/recovery/nodes/{node_id}/skip:
    post:
      operationId: cluster.recovery.skip
      summary: Stop waiting for the report of a node
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orphans:
    get:
      operationId: orphans.list
      summary: List what nodes have and the restored log does not know
      responses:
        "200":
          description: One page of results
          content:
            application/json:
              schema:
                type: object
                properties:
                  items:
                    type: array
                    items: { $ref: "#/components/schemas/Orphan" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orphans/{orphan_id}/adopt:
    post:
      operationId: orphans.adopt
      summary: Add an orphan to the log without restarting it
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64, description: "Required for a volume. By default a VM keeps its name, and a disk gets one from its id." }
                org_id: { $ref: "#/components/schemas/Id", description: The org that receives a volume. }
      responses:
        "200": { $ref: "#/components/responses/OrphanMutation" }
  /v1/orphans/{orphan_id}:
    delete:
      operationId: orphans.delete
      summary: Stop an orphan and delete its data
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    OrphanMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Orphan" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    RecoveryStatus:
      type: object
      properties:
        in_progress: { type: boolean, description: Whether allocations are paused until the nodes have reported. }
        restored_at: { $ref: "#/components/schemas/Time", description: "When the control plane was last restored; absent if it never was." }
        nodes:
          type: array
          items:
            type: object
            properties:
              node_id: { type: string }
              name: { type: string }
              state: { enum: [waiting, agent_too_old, ahead, reported, skipped], description: "`agent_too_old`: the agent cannot report; upgrade it or skip the node. `ahead`: the node has seen these event ids after an earlier restore; restore again with `--seen-event`." }
            required: [node_id, name, state]
          description: The nodes that receive no plan yet.
        orphans: { type: integer, description: The number of orphans. }
      required: [in_progress, nodes, orphans]
    Orphan:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        kind: { enum: [vm, instance, volume, disk] }
        resource_id: { type: string, description: "The id of the VM, instance, volume or disk." }
        node_id: { type: string }
        reason: { enum: [unknown, moved, duplicate], description: "`unknown`: created after the backup. `moved`: the log has it on another node. `duplicate`: an outdated copy of a VM on another node." }
        name: { type: string, description: "The name of a VM, or the process type of an instance." }
        address: { type: string, description: "Its overlay address, which stays reserved." }
        pool: { type: string }
        size_bytes: { type: integer }
        deleting: { type: boolean, description: Whether its node was told to delete it. }
        status: { type: string, description: "Its status as the node last reported it; absent if this server has no report." }
      required: [id, resource_version, created_at, updated_at, kind, resource_id, node_id, reason, deleting]
