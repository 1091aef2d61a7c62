# Generated from UptimeFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-uptime:
    get:
      operationId: site_uptime.list
      summary: List whether each site of an org is up
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteUptimeList" }
  /v1/orgs/{org_id}/site-outages:
    get:
      operationId: site_outages.list
      summary: "List the latest 100 outages, newest first"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteOutageList" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/uptime:
    patch:
      operationId: site_uptime.update
      summary: Turn the uptime check of a production environment on or off
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                enabled: { type: boolean }
              required: [enabled]
      responses:
        "200": { $ref: "#/components/responses/SiteUptimeMutation" }
components:
  responses:
    SiteUptimeMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/SiteUptime" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    SiteUptimeList:
      type: object
      properties:
        items:
          type: array
          items:
            type: object
            properties:
              id: { $ref: "#/components/schemas/Id", description: The id of the site. }
              name: { type: string }
              site_env_id: { $ref: "#/components/schemas/Id" }
              status: { enum: [up, down, unknown, "off"] }
              down_since: { $ref: "#/components/schemas/Time", description: "The time of the first failed check, while the site is down." }
              detail: { type: string, description: "The cause of the latest failure, or why the status is unknown." }
              checked_at: { $ref: "#/components/schemas/Time" }
            required: [id, name, site_env_id, status]
      required: [items]
    SiteOutage:
      type: object
      properties:
        site: { type: string }
        started_at: { $ref: "#/components/schemas/Time", description: The time of the first failed check. }
        ended_at: { $ref: "#/components/schemas/Time" }
        recovered: { type: boolean, description: Whether it ended with a check that passed. Turning the check off ends it too. }
        cause: { type: string }
      required: [site, started_at, recovered, cause]
    SiteOutageList:
      type: object
      properties:
        items:
          type: array
          items: { $ref: "#/components/schemas/SiteOutage" }
      required: [items]
    SiteUptime:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id", description: The id of the site. }
        name: { type: string }
        site_env_id: { $ref: "#/components/schemas/Id" }
        status: { enum: [up, down, unknown, "off"] }
        down_since: { $ref: "#/components/schemas/Time", description: "The time of the first failed check, while the site is down." }
        detail: { type: string, description: "The cause of the latest failure, or why the status is unknown." }
        checked_at: { $ref: "#/components/schemas/Time" }
      required: [id, name, site_env_id, status]
