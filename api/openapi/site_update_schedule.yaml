# Generated from UpdateScheduleFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-update-schedule:
    get:
      operationId: site_update_schedules.get
      summary: Get the update schedule of an org
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteUpdateSchedule" }
    patch:
      operationId: site_update_schedules.update
      summary: Change the update schedule of an org
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                every_seconds: { type: integer, description: "1 day, 7 days (on Sunday), or 0 for no scheduled updates." }
                hour_utc: { type: integer, minimum: 0, maximum: 23 }
                core: { type: boolean }
                plugins: { type: boolean }
                themes: { type: boolean }
                excluded_site_ids:
                  type: array
                  maxItems: 1000
                  items: { $ref: "#/components/schemas/Id" }
      responses:
        "200": { $ref: "#/components/responses/SiteUpdateScheduleMutation" }
components:
  responses:
    SiteUpdateScheduleMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/SiteUpdateSchedule" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    SiteUpdateSchedule:
      type: object
      properties:
        every_seconds: { type: integer, description: "1 day, 7 days (on Sunday), or 0 for no scheduled updates." }
        hour_utc: { type: integer, minimum: 0, maximum: 23 }
        core: { type: boolean }
        plugins: { type: boolean }
        themes: { type: boolean }
        excluded_site_ids:
          type: array
          maxItems: 1000
          items: { $ref: "#/components/schemas/Id" }
        next_run_at: { $ref: "#/components/schemas/Time" }
      required: [every_seconds, hour_utc, core, plugins, themes, excluded_site_ids]
