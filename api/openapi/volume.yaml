paths:
  /v1/orgs/{org_id}/volumes:
    get:
      operationId: volumes.list
      summary: Volumes of the org
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Volume" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: volumes.create
      summary: Make a blank volume, and attach it if a process is named
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, size_bytes]
              properties:
                name: { type: string }
                size_bytes: { type: integer, minimum: 1073741824, description: A whole number of MiB. }
                backup_enabled: { type: boolean, description: true unless given. }
                env_id: { $ref: "#/components/schemas/Id" }
                process_type: { type: string, description: With env_id and mount_path; attaches the volume at once. }
                mount_path: { type: string }
                read_only: { type: boolean }
      responses:
        "201": { $ref: "#/components/responses/VolumeMutation" }
        "200": { $ref: "#/components/responses/VolumeMutation" }
  /v1/orgs/{org_id}/volumes/{volume_id}:
    get:
      operationId: volumes.get
      summary: A volume; also a deleted one while its bytes are held
      responses:
        "200":
          description: The volume
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Volume" }
    patch:
      operationId: volumes.update
      summary: Rename a volume, or switch its backups
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string }
                backup_enabled: { type: boolean }
      responses:
        "200": { $ref: "#/components/responses/VolumeMutation" }
    delete:
      operationId: volumes.delete
      summary: Delete a volume that is not attached; its bytes are held for a while
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orgs/{org_id}/volumes/{volume_id}/resize:
    post:
      operationId: volumes.resize
      summary: Grow a volume; it is larger at the next start of its process
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [size_bytes]
              properties:
                size_bytes: { type: integer, minimum: 1073741824 }
      responses:
        "200": { $ref: "#/components/responses/VolumeMutation" }
  /v1/orgs/{org_id}/volumes/{volume_id}/adopt:
    post:
      operationId: volumes.adopt
      summary: Say that a volume's disk is in another node now
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [node_id]
              properties:
                node_id: { $ref: "#/components/schemas/Id" }
                pool: { type: string, description: "Of that node; without it the one of the same name." }
      responses:
        "200": { $ref: "#/components/responses/VolumeMutation" }
  /v1/orgs/{org_id}/volumes/{volume_id}/undelete:
    post:
      operationId: volumes.undelete
      summary: Take a deletion back while the bytes are held
      requestBody:
        required: false
        content:
          application/json:
            schema: { type: object, additionalProperties: false }
      responses:
        "200": { $ref: "#/components/responses/VolumeMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/attachments:
    get:
      operationId: attachments.list
      summary: Which volumes the process types of an environment have, and where
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Attachment" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: attachments.create
      summary: Give a process type a volume; its instance is replaced in place
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [volume_id, process_type, mount_path]
              properties:
                volume_id: { $ref: "#/components/schemas/Id" }
                process_type: { type: string }
                mount_path: { type: string }
                read_only: { type: boolean }
      responses:
        "201": { $ref: "#/components/responses/AttachmentMutation" }
        "200": { $ref: "#/components/responses/AttachmentMutation" }
  /v1/orgs/{org_id}/attachments/{attachment_id}:
    get:
      operationId: attachments.get
      summary: An attachment
      responses:
        "200":
          description: The attachment
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Attachment" }
    delete:
      operationId: attachments.delete
      summary: Detach a volume; with drain=true even while an instance uses it, which is then stopped
      responses:
        "200":
          description: Detached
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orgs/{org_id}/attachments/{attachment_id}/replace:
    post:
      operationId: attachments.replace
      summary: Put another volume in the place of this one, while no instance runs
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [volume_id]
              properties:
                volume_id: { $ref: "#/components/schemas/Id" }
      responses:
        "201": { $ref: "#/components/responses/AttachmentMutation" }
        "200": { $ref: "#/components/responses/AttachmentMutation" }
  /v1/pools:
    get:
      operationId: pools.list
      summary: The storage pools of all nodes, and how full they are
      responses:
        "200":
          description: All of them, by node
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/StoragePool" } }
components:
  responses:
    VolumeMutation:
      description: The volume and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Volume" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
    AttachmentMutation:
      description: The attachment and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Attachment" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    StoragePool:
      type: object
      required: [node_id, node_name, name, kind, method, state, detail, capacity_bytes, allocated_bytes, free_bytes]
      properties:
        node_id: { $ref: "#/components/schemas/Id" }
        node_name: { type: string }
        name: { type: string }
        kind: { type: string }
        method: { type: string, description: "How snapshots are made: `reflink` or `copy`." }
        state: { type: string, description: "`ok`, `filling` (a warning), `low` or `degraded` (nothing new is made there)." }
        detail: { type: [string, "null"], description: Why it is degraded. }
        capacity_bytes: { type: integer }
        allocated_bytes: { type: integer, description: "The sizes of its volumes, deleted ones among them while they are held." }
        free_bytes: { type: [integer, "null"], description: "Of its disk, as the node said last; null if it did not." }
    Volume:
      type: object
      required: [id, org_id, name, size_bytes, filesystem, fs_uuid, pool, backup_enabled, home_node_id, managed_by,
        status, reason_code, detail, status_since, attachment, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        name: { type: string }
        size_bytes: { type: integer }
        filesystem: { enum: [ext4] }
        fs_uuid: { type: string }
        pool: { type: string }
        backup_enabled: { type: boolean }
        home_node_id: { $ref: "#/components/schemas/Id" }
        restore_id: { $ref: "#/components/schemas/Id" }
        managed_by: { enum: [manifest, api] }
        manifest_name: { type: string, description: What the environment's manifest calls it. }
        status: { enum: [creating, available, attaching, in_use, detaching, deleting, deleted, error] }
        reason_code: { type: [string, "null"] }
        detail: { type: [string, "null"] }
        status_since: { $ref: "#/components/schemas/Time" }
        held_until: { $ref: "#/components/schemas/Time" }
        attachment:
          oneOf: [{ $ref: "#/components/schemas/Attachment" }, { type: "null" }]
        recovery: { $ref: "#/components/schemas/Recovery" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
    Recovery:
      type: object
      description: What its last good backup is worth; null where there was none.
      required: [last_backup_id, last_backup_at, backup_seconds, restore_seconds]
      properties:
        last_backup_id: { $ref: "#/components/schemas/NullableText" }
        last_backup_at: { type: [string, "null"], format: date-time }
        backup_seconds: { type: [integer, "null"], description: How long it took. }
        restore_seconds: { type: [integer, "null"], description: How long the last restore of the volume took. }
    Attachment:
      type: object
      required: [id, org_id, project_id, app_id, env_id, volume_id, process_type, mount_path, read_only, managed_by,
        held, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        volume_id: { $ref: "#/components/schemas/Id" }
        process_type: { type: string }
        mount_path: { type: string }
        read_only: { type: boolean }
        managed_by: { enum: [manifest, api] }
        manifest_name: { type: string }
        held: { type: boolean, description: "No instance runs with the volume; it moves to another node." }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
