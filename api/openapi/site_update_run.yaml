# Generated from UpdateRunFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-update-runs:
    get:
      operationId: site_update_runs.list
      summary: List the update runs of an org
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
                    items: { $ref: "#/components/schemas/SiteUpdateRun" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: site_update_runs.create
      summary: "Update many sites, a few at a time"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                selection:
                  type: object
                  properties:
                    all: { type: boolean, description: "WordPress, and every plugin and theme that has an update." }
                    core: { type: boolean, description: "WordPress, to its latest version." }
                    core_version: { type: string, maxLength: 32, pattern: "^[0-9]+(\\.[0-9]+){1,2}(-[A-Za-z0-9]+)?$", description: "WordPress, to this version." }
                    plugins:
                      type: array
                      maxItems: 200
                      items: { type: string, minLength: 1, maxLength: 128 }
                    themes:
                      type: array
                      maxItems: 200
                      items: { type: string, minLength: 1, maxLength: 128 }
                    all_plugins: { type: boolean, description: Every plugin that has an update. }
                    all_themes: { type: boolean, description: Every theme that has an update. }
                  description: A plugin or theme is updated on the sites that have it.
                all_sites: { type: boolean, description: "Every site of the org, instead of site_ids." }
                site_ids:
                  type: array
                  maxItems: 1000
                  items: { $ref: "#/components/schemas/Id" }
                excluded_site_ids:
                  type: array
                  maxItems: 1000
                  items: { $ref: "#/components/schemas/Id" }
              required: [selection]
      responses:
        "200": { $ref: "#/components/responses/SiteUpdateRunMutation" }
        "202": { $ref: "#/components/responses/SiteUpdateRunMutation" }
  /v1/orgs/{org_id}/site-update-runs/{site_update_run_id}:
    get:
      operationId: site_update_runs.get
      summary: Get the report of an update run
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteUpdateRun" }
  /v1/orgs/{org_id}/site-update-runs/{site_update_run_id}/cancel:
    post:
      operationId: site_update_runs.cancel
      summary: "Cancel an update run; the updates that have started are completed"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties: {  }
      responses:
        "200": { $ref: "#/components/responses/SiteUpdateRunMutation" }
        "202": { $ref: "#/components/responses/SiteUpdateRunMutation" }
components:
  responses:
    SiteUpdateRunMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/SiteUpdateRun" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    SiteRunUpdate:
      type: object
      properties:
        kind: { enum: [core, plugin, theme] }
        name: { type: string }
        version: { type: string }
        new_version: { type: string }
      required: [kind, name, version, new_version]
    SiteOmittedUpdate:
      type: object
      properties:
        update: { $ref: "#/components/schemas/SiteRunUpdate" }
        reason: { type: string }
      required: [update, reason]
    SiteRunError:
      type: object
      properties:
        code: { type: string }
        message: { type: string }
        fix: { type: string }
        transient: { type: boolean }
      required: [code, message, transient]
    SiteUpdateRunEntry:
      type: object
      properties:
        name: { type: string }
        site_env_id: { $ref: "#/components/schemas/Id" }
        status: { enum: [waiting, updating, updated, up_to_date, reverted, skipped, failed, cancelled], description: "reverted: at least one update broke the site and was left out; others may have been applied." }
        job_id: { $ref: "#/components/schemas/Id", description: "Absent if the site had no job, or once the job's log has expired." }
        updated:
          type: array
          items: { $ref: "#/components/schemas/SiteRunUpdate" }
        reverted:
          type: array
          items: { $ref: "#/components/schemas/SiteOmittedUpdate" }
        skipped:
          type: array
          items: { $ref: "#/components/schemas/SiteOmittedUpdate" }
          description: The updates that could not be downloaded.
        error: { $ref: "#/components/schemas/SiteRunError", description: Why the site failed or was skipped. }
      required: [name, site_env_id, status]
    SiteUpdateRun:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        status: { enum: [running, succeeded, failed, cancelled], description: "failed: an update was reverted or skipped, or a site failed." }
        selection:
          type: object
          properties:
            all: { type: boolean, description: "WordPress, and every plugin and theme that has an update." }
            core: { type: boolean, description: "WordPress, to its latest version." }
            core_version: { type: string, maxLength: 32, pattern: "^[0-9]+(\\.[0-9]+){1,2}(-[A-Za-z0-9]+)?$", description: "WordPress, to this version." }
            plugins:
              type: array
              maxItems: 200
              items: { type: string, minLength: 1, maxLength: 128 }
            themes:
              type: array
              maxItems: 200
              items: { type: string, minLength: 1, maxLength: 128 }
            all_plugins: { type: boolean, description: Every plugin that has an update. }
            all_themes: { type: boolean, description: Every theme that has an update. }
        scheduled: { type: boolean, description: "Whether the org's schedule started it." }
        cancel_requested: { type: boolean }
        finished_at: { $ref: "#/components/schemas/Time" }
        expires_at: { $ref: "#/components/schemas/Time", description: When the report is deleted. }
        sites:
          type: array
          items: { $ref: "#/components/schemas/SiteUpdateRunEntry" }
      required: [id, resource_version, created_at, updated_at, status, selection, scheduled, cancel_requested, sites, org_id]
