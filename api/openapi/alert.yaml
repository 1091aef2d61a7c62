# Generated from AlertFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/alerts:
    get:
      operationId: alerts.list
      summary: List the alerts of an org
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
                    items: { $ref: "#/components/schemas/Alert" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/alerts/{alert_id}:
    get:
      operationId: alerts.get
      summary: Get an alert of an org
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Alert" }
  /v1/cluster/alerts:
    get:
      operationId: cluster_alerts.list
      summary: List the alerts of the cluster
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
                    items: { $ref: "#/components/schemas/Alert" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/cluster/alerts/{alert_id}:
    get:
      operationId: cluster_alerts.get
      summary: Get an alert of the cluster
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Alert" }
components:
  responses: {  }
  schemas:
    AlertProblem:
      type: object
      properties:
        source: { type: string, description: "What was checked, such as volume backups." }
        severity: { enum: [error, warning] }
        code: { type: string, description: "Stable, such as volume_backup_failed." }
        resource: { type: string, description: "Identifies the affected resource, as KIND:ID or KIND:NAME." }
        summary: { type: string }
        detail: { type: string, description: "The cause, if the summary does not contain it." }
        fix: { type: string, description: A command to run or a change to make. }
      required: [source, severity, code, resource, summary, fix]
    Alert:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        state: { enum: [open, resolved] }
        severity: { enum: [error, warning], description: That of its most severe problem. }
        summary: { type: string }
        problems:
          type: array
          items: { $ref: "#/components/schemas/AlertProblem" }
          description: The most severe comes first. A resolved alert lists the last ones that it had.
        omitted: { type: integer, description: "The number of further problems, which did not fit." }
        resolved_at: { $ref: "#/components/schemas/Time" }
      required: [id, resource_version, created_at, updated_at, state, severity, summary, problems, omitted]
