# Generated from VmBackupFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/vm-backups:
    get:
      operationId: vm_backups.list
      summary: "List the backups of VMs, including deleted VMs"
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
                    items: { $ref: "#/components/schemas/VmBackup" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/vms/{vm_id}/backups:
    post:
      operationId: vm_backups.create
      summary: Back up all disks of a VM
      responses:
        "200": { $ref: "#/components/responses/VmBackupMutation" }
        "202": { $ref: "#/components/responses/VmBackupMutation" }
  /v1/vm-backups/{vm_backup_id}:
    get:
      operationId: vm_backups.get
      summary: Get a backup of a VM
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/VmBackup" }
    delete:
      operationId: vm_backups.delete
      summary: Delete or cancel a backup of a VM
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/vm-backups/{vm_backup_id}/restore:
    post:
      operationId: vm_backups.restore
      summary: "Restore a backup in place or as a new VM; the receipt names the VM and the operation"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64, description: "Creates a new VM with this name. By default the disks of the backup's own VM are replaced." }
                node_id: { $ref: "#/components/schemas/Id", description: "By default the VM's own node if it is available; otherwise the scheduler chooses." }
                start: { type: boolean, description: Starts the VM afterwards. A VM that was meant to run is always started. }
      responses:
        "200": { $ref: "#/components/responses/VmBackupMutation" }
        "202": { $ref: "#/components/responses/VmBackupMutation" }
components:
  responses:
    VmBackupMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/VmBackup" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    VmBackup:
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
        vm_id: { type: string }
        vm_name: { type: string, description: The name that the VM had when the backup started. }
        trigger: { enum: [manual, schedule] }
        status: { enum: [running, succeeded, failed] }
        data_time: { $ref: "#/components/schemas/Time", description: The backup contains every write that the VM had completed by this time. }
        ended_at: { $ref: "#/components/schemas/Time" }
        node_id: { type: string }
        run_epoch: { type: integer }
        store: { type: string }
        disk_names:
          type: array
          items: { type: string }
          description: The data disks that it contains in addition to the root disk.
        reason_code: { type: string, description: Why it failed. }
        detail: { type: string }
        consistency: { type: string, description: "application: the root file system was consistent; crash: as after a power loss." }
        size_bytes: { type: integer, description: The amount of data on the disks. }
        stored_bytes: { type: integer, description: How much the store grew. }
        pause_ms: { type: integer, description: "How long the VM was paused for it, if it was." }
      required: [id, resource_version, created_at, updated_at, vm_id, vm_name, trigger, status, data_time, node_id, run_epoch, store, disk_names]
