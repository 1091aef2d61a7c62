# Generated from BackupPolicyFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/backup-status:
    get:
      operationId: backup_status.list
      summary: "List the backup status of the databases, volumes, VMs and sites that the caller may read"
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
                    items: { $ref: "#/components/schemas/BackupStatus" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/volumes/{volume_id}/backup-policy:
    get:
      operationId: volume_backup_policies.get
      summary: Get the backup policy and status of a volume
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BackupStatus" }
    patch:
      operationId: volume_backup_policies.update
      summary: "Change the backup policy of a volume; null selects the default"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                every_seconds: { type: [integer, "null"], minimum: 0, maximum: 2592000, description: "The interval between scheduled backups; 0 for none." }
                hour_utc: { type: [integer, "null"], minimum: 0, maximum: 23, description: An hour at which a backup starts. }
                keep_last: { type: [integer, "null"], minimum: 1, maximum: 1000, description: The number of backups to retain. }
                keep_days: { type: [integer, "null"], minimum: 1, maximum: 3650, description: How long a backup is retained. }
                retry_seconds: { type: [integer, "null"], minimum: 60, maximum: 86400, description: The delay before a failed backup is repeated. }
                drill_every_days: { type: [integer, "null"], minimum: 0, maximum: 365, description: "The interval between restore drills; 0 for none." }
                scope: { enum: [db, files, full, null], description: What the scheduled backups of a site contain. }
      responses:
        "200": { $ref: "#/components/responses/BackupStatusMutation" }
  /v1/orgs/{org_id}/volumes/{volume_id}/backup-drills:
    post:
      operationId: volume_backup_drills.create
      summary: Start a restore drill of a volume
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                backup_id: { $ref: "#/components/schemas/Id", description: The default is the newest backup. }
      responses:
        "200": { $ref: "#/components/responses/BackupDrillMutation" }
        "202": { $ref: "#/components/responses/BackupDrillMutation" }
  /v1/orgs/{org_id}/volumes/{volume_id}/backup-drills/{drill}:
    get:
      operationId: volume_backup_drills.get
      summary: Get a recent restore drill of a volume
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BackupDrill" }
  /v1/vms/{vm_id}/backup-policy:
    get:
      operationId: vm_backup_policies.get
      summary: Get the backup policy and status of a VM
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BackupStatus" }
    patch:
      operationId: vm_backup_policies.update
      summary: "Change the backup policy of a VM; null selects the default"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                every_seconds: { type: [integer, "null"], minimum: 0, maximum: 2592000, description: "The interval between scheduled backups; 0 for none." }
                hour_utc: { type: [integer, "null"], minimum: 0, maximum: 23, description: An hour at which a backup starts. }
                keep_last: { type: [integer, "null"], minimum: 1, maximum: 1000, description: The number of backups to retain. }
                keep_days: { type: [integer, "null"], minimum: 1, maximum: 3650, description: How long a backup is retained. }
                retry_seconds: { type: [integer, "null"], minimum: 60, maximum: 86400, description: The delay before a failed backup is repeated. }
                drill_every_days: { type: [integer, "null"], minimum: 0, maximum: 365, description: "The interval between restore drills; 0 for none." }
                scope: { enum: [db, files, full, null], description: What the scheduled backups of a site contain. }
      responses:
        "200": { $ref: "#/components/responses/BackupStatusMutation" }
  /v1/vms/{vm_id}/backup-drills:
    post:
      operationId: vm_backup_drills.create
      summary: Start a restore drill of a VM
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                backup_id: { $ref: "#/components/schemas/Id", description: The default is the newest backup. }
      responses:
        "200": { $ref: "#/components/responses/BackupDrillMutation" }
        "202": { $ref: "#/components/responses/BackupDrillMutation" }
  /v1/vms/{vm_id}/backup-drills/{drill}:
    get:
      operationId: vm_backup_drills.get
      summary: Get a recent restore drill of a VM
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BackupDrill" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/backup-policy:
    get:
      operationId: site_backup_policies.get
      summary: Get the backup policy and status of a site environment
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BackupStatus" }
    patch:
      operationId: site_backup_policies.update
      summary: "Change the backup policy of a site environment; null selects the default"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                every_seconds: { type: [integer, "null"], minimum: 0, maximum: 2592000, description: "The interval between scheduled backups; 0 for none." }
                hour_utc: { type: [integer, "null"], minimum: 0, maximum: 23, description: An hour at which a backup starts. }
                keep_last: { type: [integer, "null"], minimum: 1, maximum: 1000, description: The number of backups to retain. }
                keep_days: { type: [integer, "null"], minimum: 1, maximum: 3650, description: How long a backup is retained. }
                retry_seconds: { type: [integer, "null"], minimum: 60, maximum: 86400, description: The delay before a failed backup is repeated. }
                drill_every_days: { type: [integer, "null"], minimum: 0, maximum: 365, description: "The interval between restore drills; 0 for none." }
                scope: { enum: [db, files, full, null], description: What the scheduled backups of a site contain. }
      responses:
        "200": { $ref: "#/components/responses/BackupStatusMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/backup-drills:
    post:
      operationId: site_backup_drills.create
      summary: Start a restore drill of a site environment
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                backup_id: { $ref: "#/components/schemas/Id", description: The default is the newest backup. }
      responses:
        "200": { $ref: "#/components/responses/BackupDrillMutation" }
        "202": { $ref: "#/components/responses/BackupDrillMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/backup-drills/{drill}:
    get:
      operationId: site_backup_drills.get
      summary: Get a recent restore drill of a site environment
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BackupDrill" }
components:
  responses:
    BackupStatusMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/BackupStatus" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
    BackupDrillMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/BackupDrill" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    BackupPolicy:
      type: object
      properties:
        every_seconds: { type: integer, description: "The interval between scheduled backups; 0 if there are none." }
        hour_utc: { type: integer, description: An hour at which a backup starts. Weekly backups start on Sunday. }
        keep_last: { type: integer, description: "The number of backups to retain; absent for no limit." }
        keep_days: { type: integer, description: "How long a backup is retained; absent for no limit." }
        retry_seconds: { type: integer, description: The delay before a failed backup is repeated. It doubles with each further failure. }
        drill_every_days: { type: integer, description: "The interval between restore drills; 0 if there are none." }
        scope: { type: string, description: What the scheduled backups of a site contain. }
      required: [every_seconds, retry_seconds, drill_every_days]
    BackupDrill:
      type: object
      properties:
        id: { type: string }
        subject_id: { type: string, description: "The volume, VM or site environment." }
        backup_id: { type: string }
        work_id: { type: string, description: "The restore, VM operation or site job that does the work." }
        status: { enum: [running, succeeded, failed] }
        started_at: { $ref: "#/components/schemas/Time" }
        ended_at: { $ref: "#/components/schemas/Time" }
        reason_code: { type: string, description: Why it failed. }
        detail: { type: string }
      required: [id, subject_id, backup_id, work_id, status, started_at]
    BackupStatus:
      type: object
      properties:
        kind: { enum: [volume, vm, site, database] }
        id: { type: string }
        name: { type: string }
        org_id: { type: string, description: Absent for a VM. }
        policy: { $ref: "#/components/schemas/BackupPolicy" }
        last_backup:
          type: object
          properties:
            id: { type: string }
            started_at: { $ref: "#/components/schemas/Time" }
          required: [id, started_at]
          description: The newest backup that can be restored.
        next_backup_at: { $ref: "#/components/schemas/Time", description: "Absent without a schedule, while a backup is running, and while there is nothing new to back up." }
        last_drill: { $ref: "#/components/schemas/BackupDrill" }
        problem:
          type: object
          properties:
            code: { enum: [no_store, backup_failed, backup_overdue, drill_failed, drill_overdue, stored_on_server] }
            message: { type: string }
            fix: { type: string, description: A command line. }
          required: [code, message, fix]
          description: "The most serious problem, if any."
      required: [kind, id, name, policy]
