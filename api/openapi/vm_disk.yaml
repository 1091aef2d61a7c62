paths:
  /v1/vms/{vm_id}/snapshots:
    get:
      operationId: vm_snapshots.list
      summary: List the snapshots of a VM's disk
      responses:
        "200":
          description: A page of snapshots
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/VmSnapshot" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: vm_snapshots.create
      summary: Create a snapshot of a VM's disk; a running guest is paused briefly
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                note: { type: [string, "null"], maxLength: 256 }
      responses:
        "202": { $ref: "#/components/responses/VmSnapshotMutation" }
        "200": { $ref: "#/components/responses/VmSnapshotMutation" }
  /v1/vms/{vm_id}/snapshots/{snapshot_id}:
    get:
      operationId: vm_snapshots.get
      summary: Get a VM snapshot
      responses:
        "200":
          description: The snapshot
          content:
            application/json:
              schema: { $ref: "#/components/schemas/VmSnapshot" }
    delete:
      operationId: vm_snapshots.delete
      summary: Delete a VM snapshot
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/vms/{vm_id}/revert:
    post:
      operationId: vms.revert
      summary: Revert the disk of a stopped VM to a snapshot
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                snapshot_id: { type: [string, "null"], description: "Defaults to the newest snapshot." }
      responses:
        "202": { $ref: "#/components/responses/VmMutation" }
        "200": { $ref: "#/components/responses/VmMutation" }
  /v1/vms/{vm_id}/clone:
    post:
      operationId: vms.clone
      summary: Clone a VM from its current disk or from a snapshot
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                snapshot_id: { type: [string, "null"], description: "Defaults to the current disk." }
                start: { type: boolean, description: "Start the clone when it is complete." }
      responses:
        "202": { $ref: "#/components/responses/VmMutation" }
        "200": { $ref: "#/components/responses/VmMutation" }
  /v1/vms/{vm_id}/migrate:
    post:
      operationId: vms.migrate
      summary: Migrate a VM with its disk and address to another node; a running VM continues to run there
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [node_id]
              properties:
                node_id: { type: string }
      responses:
        "202": { $ref: "#/components/responses/VmMutation" }
        "200": { $ref: "#/components/responses/VmMutation" }
  /v1/operations:
    get:
      operationId: operations.list
      summary: List running and past VM disk operations
      responses:
        "200":
          description: A page of operations
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Operation" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/operations/{operation_id}:
    get:
      operationId: operations.get
      summary: Get an operation
      responses:
        "200":
          description: The operation
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Operation" }
  /v1/operations/{operation_id}/cancel:
    post:
      operationId: operations.cancel
      summary: Cancel an operation and discard its result
      responses:
        "200":
          description: The operation and the receipt
          content:
            application/json:
              schema:
                type: object
                required: [resource, receipt]
                properties:
                  resource: { oneOf: [{ $ref: "#/components/schemas/Operation" }, { type: "null" }] }
                  receipt: { $ref: "#/components/schemas/Receipt" }
components:
  responses:
    VmSnapshotMutation:
      description: The snapshot and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/VmSnapshot" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    VmSnapshot:
      type: object
      required: [id, created_at, updated_at, resource_version, vm_id, note, status, size_bytes, consistency]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer }
        vm_id: { type: string }
        note: { type: [string, "null"] }
        status: { enum: [running, succeeded, failed], description: "running means that the snapshot is being created." }
        size_bytes: { type: integer }
        consistency: { type: [string, "null"], description: "application: the file system was consistent; crash: as after a power loss." }
    Operation:
      type: object
      required: [id, created_at, updated_at, resource_version, vm_id, kind, status, reason_code, detail, snapshot_id, source_id, target_id,
        node_id, deadline]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer }
        vm_id: { type: string, description: "The VM whose disk is read or written. It is busy until the operation ends." }
        kind: { enum: [snapshot, revert, clone, create, migrate, restore] }
        status: { enum: [running, succeeded, failed] }
        reason_code: { type: [string, "null"], description: "Why it failed. When one running operation is read, why it finds no node." }
        detail: { type: [string, "null"] }
        snapshot_id: { type: [string, "null"], description: "The snapshot that is created or read." }
        source_id: { type: [string, "null"], description: "The template that a VM is created from." }
        target_id: { type: [string, "null"], description: "The VM or template that a clone creates." }
        node_id: { type: [string, "null"], description: "The target node of a migration." }
        deadline: { $ref: "#/components/schemas/Time" }
