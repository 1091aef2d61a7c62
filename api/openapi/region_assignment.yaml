# Generated from RegionAssignment. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/regions/assign:
    post:
      operationId: regions.assign
      summary: "Set the region of nodes, edges and servers"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                region: { type: string, maxLength: 32, pattern: "^[a-z](?:[a-z0-9-]{0,30}[a-z0-9])?$", description: "If absent, the machines leave their region." }
                machines:
                  type: array
                  minItems: 1
                  maxItems: 100
                  items: { type: string, minLength: 1, maxLength: 64 }
                  description: "Names or ids. A name stands for the node, the edge and the server that have it."
              required: [machines]
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses: {  }
  schemas: {  }
