# Generated from DeletionFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/projects/{project_id}/deletion:
    get:
      operationId: projects.plan_deletion
      summary: List what a cascading deletion of a project would delete
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DeletionPlan" }
    post:
      operationId: projects.delete_cascade
      summary: "Delete a project with everything in it, including routes and volumes"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                confirmed_ids:
                  type: array
                  items: { type: string }
                  description: "The ids of the plan's steps. If there is anything else to delete, the request fails with plan_stale."
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orgs/{org_id}/apps/{app_id}/deletion:
    get:
      operationId: apps.plan_deletion
      summary: List what a cascading deletion of an app would delete
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DeletionPlan" }
    post:
      operationId: apps.delete_cascade
      summary: "Delete an app with everything in it, including routes and volumes"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                confirmed_ids:
                  type: array
                  items: { type: string }
                  description: "The ids of the plan's steps. If there is anything else to delete, the request fails with plan_stale."
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orgs/{org_id}/envs/{env_id}/deletion:
    get:
      operationId: envs.plan_deletion
      summary: List what a cascading deletion of an environment would delete
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DeletionPlan" }
    post:
      operationId: envs.delete_cascade
      summary: "Delete an environment with everything in it, including routes and volumes"
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                confirmed_ids:
                  type: array
                  items: { type: string }
                  description: "The ids of the plan's steps. If there is anything else to delete, the request fails with plan_stale."
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses: {  }
  schemas:
    DeletionObstacle:
      type: object
      properties:
        detail: { type: string }
        hint: { type: string, description: The command that removes the obstacle. }
      required: [detail, hint]
    DeletionStep:
      type: object
      properties:
        kind: { type: string, description: "The resource type, such as route, attachment, volume, env, app, database or project." }
        id: { $ref: "#/components/schemas/Id" }
        name: { type: string }
        note: { type: string, description: "What else the deletion affects; may be empty." }
        is_protected: { type: boolean, description: "Whether this is a protected environment, which prevents the cascade." }
        needs_admin: { type: boolean, description: Whether only an admin may delete it. }
        automatic: { type: boolean, description: "Whether vt created it as a temporary copy, which needs no confirmation." }
        obstacle: { $ref: "#/components/schemas/DeletionObstacle" }
      required: [kind, id, name, note, is_protected]
    DeletionPlan:
      type: object
      properties:
        steps:
          type: array
          items: { $ref: "#/components/schemas/DeletionStep" }
          description: In the order of deletion. The last one is the resource itself.
      required: [steps]
