# Generated from StoreSetupFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/cluster/backup-store:
    get:
      operationId: backup_store.get
      summary: "Get the backup store, and whether it would outlast the machines"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BackupStoreStatus" }
    post:
      operationId: backup_store.setup
      summary: "Test a backup store and use it for new backups; the secret is a recovery file"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                location: { type: string, maxLength: 600, description: "`s3:https://HOST/BUCKET[/PREFIX]` or `dir:/PATH`. The default is the current store." }
                name: { type: string, maxLength: 32, pattern: "^[a-z][a-z0-9-]*$", description: "Replaces the store of this name, for example after its content was moved." }
                access_key_id: { type: string, maxLength: 256, description: The default is the one that the cluster has for this location. }
                secret_access_key: { type: string, maxLength: 256 }
                region: { type: string, maxLength: 64, description: Needed only if the store does not name its region. }
                ca_pem: { type: string, description: "The certificate of the store's CA, if that is private." }
                revoke_earlier: { type: boolean, description: Makes all earlier recovery files unusable. }
      responses:
        "200":
          description: "The resource, the receipt, and the resource's secret if it has one"
          content:
            application/json:
              schema:
                type: object
                properties:
                  resource: { oneOf: [{ $ref: "#/components/schemas/BackupStoreStatus" }, { type: "null" }] }
                  receipt: { $ref: "#/components/schemas/Receipt" }
                  secret: { type: [string, "null"], description: "Shown only once; null in an idempotent replay." }
                required: [resource, receipt]
        "201":
          description: "The resource, the receipt, and the resource's secret if it has one"
          content:
            application/json:
              schema:
                type: object
                properties:
                  resource: { oneOf: [{ $ref: "#/components/schemas/BackupStoreStatus" }, { type: "null" }] }
                  receipt: { $ref: "#/components/schemas/Receipt" }
                  secret: { type: [string, "null"], description: "Shown only once; null in an idempotent replay." }
                required: [resource, receipt]
components:
  responses: {  }
  schemas:
    BackupStoreRisk:
      type: object
      properties:
        code: { enum: [rehearsal, no_store, store_on_machine, no_recovery_file] }
        message: { type: string }
        fix: { type: string }
      required: [code, message, fix]
    BackupStoreStatus:
      type: object
      properties:
        name: { type: string, description: The store for new backups. }
        location: { type: string }
        recovery_file_at: { $ref: "#/components/schemas/Time", description: When the newest recovery file for this store was written. }
        risk: { $ref: "#/components/schemas/BackupStoreRisk", description: "The most serious gap; absent if there is none." }
