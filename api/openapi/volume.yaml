paths:
  /v1/orgs/{org_id}/volumes:
    get:
      operationId: volumes.list
      summary: List the volumes of an org
      responses:
        "200":
          description: A page of volumes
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
      summary: Create a blank volume, and attach it if a process is named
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
                backup_enabled: { type: boolean, description: "Defaults to true." }
                region: { type: string, description: "Not with process_type. Defaults to the cluster's default region." }
                pool: { type: string, description: "The name of a storage pool. Defaults to the node's default pool." }
                env_id: { $ref: "#/components/schemas/Id" }
                process_type: { type: string, description: "With env_id and mount_path, attaches the volume immediately." }
                mount_path: { type: string }
                read_only: { type: boolean }
      responses:
        "201": { $ref: "#/components/responses/VolumeMutation" }
        "200": { $ref: "#/components/responses/VolumeMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/volumes:
    post:
      operationId: volumes.prepare
      summary: Create the volumes of a release before the environment's first deploy
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [release_id]
              properties:
                release_id: { $ref: "#/components/schemas/Id" }
      responses:
        "200": { $ref: "#/components/responses/VolumeMutation" }
  /v1/orgs/{org_id}/volumes/{volume_id}:
    get:
      operationId: volumes.get
      summary: Get a volume, including a deleted one whose data is still retained
      responses:
        "200":
          description: The volume
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Volume" }
    patch:
      operationId: volumes.update
      summary: Rename a volume, or enable or disable its backups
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
      summary: Delete an unattached volume; its data is retained for the undelete period
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orgs/{org_id}/volumes/{volume_id}/resize:
    post:
      operationId: volumes.resize
      summary: Grow a volume and its file system, also while it is in use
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
      summary: Rehome a volume whose disk was moved to another node
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [node_id]
              properties:
                node_id: { $ref: "#/components/schemas/Id" }
                pool: { type: string, description: "The pool on that node. Defaults to the name of the volume's current pool." }
      responses:
        "200": { $ref: "#/components/responses/VolumeMutation" }
  /v1/orgs/{org_id}/volumes/{volume_id}/undelete:
    post:
      operationId: volumes.undelete
      summary: Undelete a volume whose data is still retained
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
      summary: List the volume attachments of an environment
      responses:
        "200":
          description: A page of attachments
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
      summary: Attach a volume to a process type; its instance is replaced in place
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
      summary: Get an attachment
      responses:
        "200":
          description: The attachment
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Attachment" }
    delete:
      operationId: attachments.delete
      summary: Detach a volume; drain=true stops an instance that is using it
      responses:
        "200":
          description: Detached
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orgs/{org_id}/attachments/{attachment_id}/replace:
    post:
      operationId: attachments.replace
      summary: Replace the attached volume with another, while no instance is running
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
        region: { type: string, description: That of its node; absent if the node has none. }
        backup_enabled: { type: boolean }
        home_node_id: { $ref: "#/components/schemas/Id" }
        restore_id: { $ref: "#/components/schemas/Id" }
        managed_by: { enum: [manifest, api] }
        manifest_name: { type: string, description: "Its name in the environment's manifest." }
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
      description: The latest successful backup and restore; values are null where there was none.
      required: [last_backup_id, last_backup_at, backup_seconds, restore_seconds]
      properties:
        last_backup_id: { $ref: "#/components/schemas/NullableText" }
        last_backup_at: { type: [string, "null"], format: date-time }
        backup_seconds: { type: [integer, "null"], description: "The duration of that backup." }
        restore_seconds: { type: [integer, "null"], description: "The duration of the volume's latest restore." }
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
        held: { type: boolean, description: "Whether a move prevents instances from running with the volume." }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
