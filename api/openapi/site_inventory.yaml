# Generated from InventoryFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-versions:
    get:
      operationId: site_versions.list
      summary: "List the versions and pending updates of all sites; a filter also returns the sites that were never checked"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteVersionsList" }
  /v1/orgs/{org_id}/site-versions/refresh:
    post:
      operationId: site_versions.refresh
      summary: "Check all sites for updates; each is pending until its check has ended"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties: {  }
      responses:
        "200": { $ref: "#/components/responses/SiteVersionsListMutation" }
components:
  responses:
    SiteVersionsListMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/SiteVersionsList" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    SiteCheckError:
      type: object
      properties:
        code: { type: string }
        message: { type: string }
        fix: { type: string }
        transient: { type: boolean }
      required: [code, message, transient]
    SiteComponent:
      type: object
      properties:
        kind: { enum: [core, plugin, theme] }
        name: { type: string }
        version: { type: string }
        active: { type: boolean }
      required: [kind, name, version, active]
    SitePendingUpdate:
      type: object
      properties:
        kind: { enum: [core, plugin, theme] }
        name: { type: string }
        version: { type: string }
        new_version: { type: string }
      required: [kind, name, version, new_version]
    SiteVersions:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id", description: The id of the site. }
        name: { type: string }
        site_env_id: { $ref: "#/components/schemas/Id" }
        status: { enum: [checked, pending, busy, failed], description: "pending: a check is due. busy: it waits for a job. Unless it is checked, the other fields are those of an earlier check." }
        error: { $ref: "#/components/schemas/SiteCheckError", description: Why the latest check failed. }
        checked_at: { $ref: "#/components/schemas/Time", description: "Absent, like the versions, until a check has succeeded." }
        wordpress_version: { type: string }
        php_version: { type: string }
        components:
          type: array
          items: { $ref: "#/components/schemas/SiteComponent" }
          description: The installed plugins and themes.
        updates:
          type: array
          items: { $ref: "#/components/schemas/SitePendingUpdate" }
      required: [id, name, site_env_id, status, components, updates]
    SiteVersionsList:
      type: object
      properties:
        items:
          type: array
          items: { $ref: "#/components/schemas/SiteVersions" }
      required: [items]
