# Generated from SiteDeployFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-envs/{site_env_id}/deploy:
    post:
      operationId: site_envs.deploy
      summary: Deploy a git ref or an archive to a site environment
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                git_url: { type: string, minLength: 1, maxLength: 1000, description: "An HTTPS or SSH URL. For SSH, add the environment's deploy key to the repository." }
                git_ref: { type: string, minLength: 1, maxLength: 255, description: "A branch, tag or commit. The default is the previous ref if git_url is absent, and otherwise the default branch." }
                upload_id: { type: string, pattern: "^[0-9a-f]{64}-[0-9]{1,7}$", description: A zip or tar archive of a web root or of wp-content. }
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/update:
    post:
      operationId: site_envs.update
      summary: "Update WordPress, plugins and themes, after a backup"
      requestBody:
        required: true
        content:
          application/json:
            schema:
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
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/rollback:
    post:
      operationId: site_envs.rollback
      summary: Make an earlier release current
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                release_id: { $ref: "#/components/schemas/Id", description: The default is the last healthy release before the current one. }
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/health-check:
    post:
      operationId: site_envs.health_check
      summary: Check the health of the current release
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties: {  }
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/updates:
    get:
      operationId: site_envs.updates
      summary: "List the available updates of WordPress, plugins and themes"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AvailableUpdates" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/deploy-key:
    get:
      operationId: site_envs.deploy_key
      summary: Get the SSH key with which the environment reads git repositories
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DeployKey" }
components:
  responses: {  }
  schemas:
    SiteUpdate:
      type: object
      properties:
        kind: { enum: [core, plugin, theme] }
        name: { type: string }
        version: { type: string }
        new_version: { type: string }
      required: [kind, name, version, new_version]
    AvailableUpdates:
      type: object
      properties:
        items:
          type: array
          items: { $ref: "#/components/schemas/SiteUpdate" }
      required: [items]
    DeployKey:
      type: object
      properties:
        public_key: { type: string, description: In OpenSSH format. The private key stays on the site host. }
      required: [public_key]
