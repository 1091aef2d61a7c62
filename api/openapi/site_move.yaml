# Generated from MoveFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/sites/{site_id}/move:
    post:
      operationId: sites.move
      summary: Move a site and all its environments to another host
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                host_id: { $ref: "#/components/schemas/Id", description: The new host. }
                skip_backup: { type: boolean, description: Do not back up the environments first. }
              required: [host_id]
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/sites/{site_id}/recover:
    post:
      operationId: sites.recover
      summary: "Restore a site whose host is lost; the response is the job of production, and each copy gets another"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                host_id: { $ref: "#/components/schemas/Id", description: "Another host, or the site's own after it was reinstalled and provisioned." }
              required: [host_id]
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-hosts/{site_host_id}/recovery:
    get:
      operationId: site_hosts.preview_recovery
      summary: List the backups from which the sites of a host would be recovered
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteHostRecovery" }
components:
  responses: {  }
  schemas:
    SiteRecoverySource:
      type: object
      properties:
        site_id: { $ref: "#/components/schemas/Id" }
        target: { type: string, description: "The environment's name on the command line." }
        kind: { enum: [production, staging, clone] }
        database_taken_at: { $ref: "#/components/schemas/Time", description: When the newest backup of the database was taken. Absent unless the files have a backup too. }
        files_taken_at: { $ref: "#/components/schemas/Time" }
        job_id: { $ref: "#/components/schemas/Id", description: A recovery of the environment that has not finished. }
      required: [site_id, target, kind]
    SiteHostRecovery:
      type: object
      properties:
        environments:
          type: array
          items: { $ref: "#/components/schemas/SiteRecoverySource" }
      required: [environments]
