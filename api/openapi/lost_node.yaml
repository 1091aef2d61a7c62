# Generated from LostNodeFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/cluster/deleted-nodes:
    get:
      operationId: deleted_nodes.get
      summary: Get the nodes that were deleted last
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/LostNodes" }
  /v1/nodes/{node_id}/restore:
    get:
      operationId: node_restores.get
      summary: Get the progress of the restore of a lost node
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NodeRestoreStatus" }
    post:
      operationId: node_restores.create
      summary: "Delete a lost node and its edge, and restore its databases, volumes and VMs on other nodes"
      responses:
        "200": { $ref: "#/components/responses/NodeRestoreStatusMutation" }
components:
  responses:
    NodeRestoreStatusMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/NodeRestoreStatus" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    LostNodes:
      type: object
      properties:
        nodes:
          type: array
          items:
            type: object
            properties:
              id: { type: string }
              name: { type: string }
              region: { type: string }
              labels:
                type: object
                additionalProperties: { type: string }
              deleted_at: { $ref: "#/components/schemas/Time" }
            required: [id, name, region, labels]
          description: "The hundred that were deleted last, newest first."
      required: [nodes]
    NodeRestoreStatus:
      type: object
      properties:
        node_id: { type: string }
        name: { type: string }
        deleted: { type: boolean, description: "Whether the node is deleted, which frees its name." }
        items:
          type: array
          items:
            type: object
            properties:
              kind: { enum: [database, volume, vm, disk] }
              id: { type: string }
              name: { type: string }
              status: { enum: [waiting, restoring, restored, no_backup, failed] }
              data_time: { $ref: "#/components/schemas/Time", description: The time of the backup. Later changes are lost. Absent if a failover has brought it back. }
              detail: { type: string }
            required: [kind, id, name, status]
      required: [node_id, name, deleted, items]
