# Generated from SiteBackupFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-backups:
    get:
      operationId: site_backups.list
      summary: "List the backups of an org's sites, including those of deleted sites"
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
                    items: { $ref: "#/components/schemas/SiteBackup" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/site-backups/{site_backup_id}:
    get:
      operationId: site_backups.get
      summary: Get a site backup
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteBackup" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/backups:
    post:
      operationId: site_backups.create
      summary: Back up an environment
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                scope: { enum: [db, files, full], description: The default is full. }
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/backup-cleanup:
    post:
      operationId: site_backups.cleanup
      summary: "Delete the backups of the environment's site that are past their retention date"
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-backups/{site_backup_id}/archive:
    get:
      operationId: site_backups.download
      summary: Download a backup as a tar archive
      responses:
        "200":
          description: The file
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/database:
    get:
      operationId: site_envs.export_database
      summary: "Download an SQL dump of an environment's database"
      responses:
        "200":
          description: The file
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
components:
  responses: {  }
  schemas:
    SiteBackup:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        site_id: { $ref: "#/components/schemas/Id" }
        site_name: { type: string }
        site_env_id: { $ref: "#/components/schemas/Id" }
        target: { type: string, description: "The environment's name on the command line." }
        scope: { enum: [db, files, full] }
        reason: { enum: [manual, scheduled, update, promote, restore, import, refresh, delete] }
        status: { enum: [pending, running, completed, failed, expired] }
        job_id: { $ref: "#/components/schemas/Id" }
        store: { type: string, description: "A name from backup.stores, or server:ID for the data directory of that server." }
        taken_at: { $ref: "#/components/schemas/Time", description: Everything written before this time is in the backup. }
        size_bytes: { type: integer, description: The size of the archive. }
        added_bytes: { type: integer, description: How much the store grew. }
        sha256: { type: string, description: The checksum of the archive. }
        retain_until: { $ref: "#/components/schemas/Time", description: The newest full backup of an existing environment is retained beyond this time. }
        error: { type: string }
      required: [id, resource_version, created_at, updated_at, site_id, site_name, site_env_id, target, scope, reason, status, job_id, org_id]
