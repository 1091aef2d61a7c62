# Generated from StatementFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/billing/statement:
    get:
      operationId: cluster_statements.get
      summary: Get the statement of all orgs for a month
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Statement" }
  /v1/billing/statement/csv:
    get:
      operationId: cluster_statements.csv
      summary: Get the statement of all orgs for a month as CSV
      responses:
        "200":
          description: The file
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
  /v1/orgs/{org_id}/statement:
    get:
      operationId: statements.get
      summary: Get the statement of an org for a month
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Statement" }
  /v1/orgs/{org_id}/statement/csv:
    get:
      operationId: statements.csv
      summary: Get the statement of an org for a month as CSV
      responses:
        "200":
          description: The file
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
  /v1/orgs/{org_id}/projects/{project_id}/statement:
    get:
      operationId: project_statements.get
      summary: Get the statement of a project for a month
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Statement" }
  /v1/orgs/{org_id}/projects/{project_id}/statement/csv:
    get:
      operationId: project_statements.csv
      summary: Get the statement of a project for a month as CSV
      responses:
        "200":
          description: The file
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
components:
  responses: {  }
  schemas:
    BilledResource:
      type: object
      properties:
        id: { type: string }
        name: { type: string }
      required: [id, name]
    StatementSubtotal:
      type: object
      properties:
        org: { $ref: "#/components/schemas/BilledResource" }
        project: { $ref: "#/components/schemas/BilledResource" }
        amount: { type: string }
      required: [org, amount]
    StatementLine:
      type: object
      properties:
        org: { $ref: "#/components/schemas/BilledResource" }
        project: { $ref: "#/components/schemas/BilledResource" }
        resource: { $ref: "#/components/schemas/BilledResource", description: "An environment, a site, or a volume outside environments." }
        meter: { enum: [cpu, memory, volume, ipv4, site] }
        quantity: { type: string }
        unit: { type: string, description: Such as GiB-months. }
        unit_price: { type: string }
        amount: { type: string }
      required: [org, resource, meter, quantity, unit]
    Statement:
      type: object
      description: "Quantities and amounts are decimal strings. The currency, prices and amounts are absent if the month has no prices."
      properties:
        month: { type: string }
        period_start: { $ref: "#/components/schemas/Time" }
        period_end: { $ref: "#/components/schemas/Time", description: "The end of the month, or the present if that is earlier." }
        closed: { type: boolean, description: A closed statement never changes. }
        currency: { type: string }
        total: { type: string }
        forecast: { type: string, description: The total at the end of the month if nothing changes. }
        subtotals:
          type: array
          items: { $ref: "#/components/schemas/StatementSubtotal" }
          description: "One for each project, and one for each org's resources outside projects."
        lines:
          type: array
          items: { $ref: "#/components/schemas/StatementLine" }
      required: [month, period_start, period_end, closed, subtotals, lines]
