paths:
  /healthz:
    get:
      operationId: service.health
      summary: The process lives
      responses:
        "200":
          description: It does
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Health" }
  /readyz:
    get:
      operationId: service.ready
      summary: The server can answer
      responses:
        "200":
          description: It can
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Health" }
        "503":
          description: It cannot; the checks say why
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Health" }
  /v1/version:
    get:
      operationId: service.version
      summary: Versions of the program and the API
      responses:
        "200":
          description: The versions
          content:
            application/json:
              schema:
                type: object
                required: [version, api]
                properties:
                  version: { type: string }
                  api: { type: string }
  /v1/capabilities:
    get:
      operationId: service.capabilities
      summary: Features, schema versions, drivers and limits of this server
      responses:
        "200":
          description: The capabilities
          content:
            application/json:
              schema:
                type: object
                required: [version, api, features, schemas, limits]
                properties:
                  version: { type: string }
                  api: { type: string }
                  features: { type: array, items: { type: string } }
                  schemas: { type: array, items: { type: string } }
                  drivers: { type: array, items: { type: string }, description: "By which VMs can be run, on whatever node." }
                  architectures: { type: array, items: { type: string }, description: "CPU architectures of active nodes, such as amd64." }
                  limits:
                    type: object
                    additionalProperties: { type: integer }
  /v1/openapi.json:
    get:
      operationId: service.openapi
      summary: This document
      responses:
        "200":
          description: OpenAPI 3.1
          content:
            application/json:
              schema: { type: object, additionalProperties: true }
  /v1/schemas/{name}:
    get:
      operationId: service.schema
      summary: A JSON Schema by name, for example of the manifest
      responses:
        "200":
          description: The schema
          content:
            application/json:
              schema: { type: object, additionalProperties: true }
components:
  schemas:
    Health:
      type: object
      required: [status, checks]
      properties:
        status: { enum: [ok, not_ready] }
        checks:
          type: object
          additionalProperties: { type: string }
