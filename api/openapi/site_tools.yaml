# Generated from ToolsFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-envs/{site_env_id}/login:
    post:
      operationId: site_envs.login
      summary: Create a single-use link that logs in to WordPress
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                user: { type: string, minLength: 1, maxLength: 100, description: A WordPress user name or e-mail address. The default is the first administrator. }
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteLogin" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/credentials:
    post:
      operationId: site_envs.reveal_credentials
      summary: Read the passwords of an environment from its host
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteCredentials" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/wp:
    post:
      operationId: site_envs.wp
      summary: Run a WP-CLI command and stream its output
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                args:
                  type: array
                  maxItems: 200
                  items: { type: string }
                  description: The arguments after wp. No shell interprets them.
                stdin: { type: string, description: "Standard input as Base64, at most 4 MiB before encoding." }
              required: [args]
      responses:
        "200":
          description: "A stream of WpCliFrame objects, each with the fields type and ts"
          content:
            text/event-stream:
              schema: { type: string }
            application/x-ndjson:
              schema: { type: string }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/logs:
    get:
      operationId: site_envs.logs
      summary: "Read the end of the php, access, error or slow log"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteLogLines" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/cache/purge:
    post:
      operationId: site_envs.purge_caches
      summary: Purge the page cache and the object cache
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/ssh-keys:
    get:
      operationId: site_envs.list_ssh_keys
      summary: List the keys for SSH and SFTP
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteSshKeys" }
    post:
      operationId: site_envs.add_ssh_key
      summary: Allow a key to use SSH and SFTP
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                public_key: { type: string, maxLength: 2000 }
              required: [public_key]
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/ssh-keys/remove:
    post:
      operationId: site_envs.remove_ssh_key
      summary: Remove a key for SSH and SFTP
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                key: { type: string, minLength: 1, maxLength: 2000, description: The fingerprint or the comment of exactly one key. }
              required: [key]
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
components:
  responses: {  }
  schemas:
    SiteAccount:
      type: object
      properties:
        user: { type: string }
        password: { type: string }
      required: [user, password]
    SiteLogin:
      type: object
      properties:
        url: { type: string, description: Works once. }
        user: { type: string }
        valid_seconds: { type: integer }
        basic_auth: { $ref: "#/components/schemas/SiteAccount", description: Set if the browser will also ask for this. }
      required: [url, user, valid_seconds]
    SiteCredentials:
      type: object
      properties:
        ssh_host: { type: string }
        ssh_port: { type: integer }
        ssh_user: { type: string }
        web_root: { type: string }
        database_name: { type: string }
        database: { $ref: "#/components/schemas/SiteAccount" }
        basic_auth: { $ref: "#/components/schemas/SiteAccount" }
        initial_administrator: { $ref: "#/components/schemas/SiteAccount", description: The account that the installation created. Its password may have been changed since. }
      required: [ssh_host, ssh_port, ssh_user, web_root, database_name, database]
    WpCliFrame:
      type: object
      properties:
        stdout: { type: string, description: Base64. }
        stderr: { type: string, description: Base64. }
        exit_code: { type: integer, description: "Set in the last frame, unless an object of type error ends the stream." }
    SiteLogLines:
      type: object
      properties:
        lines:
          type: array
          items: { type: string }
        offset: { type: integer, description: Pass it as after to get the lines that follow. }
      required: [lines, offset]
    SiteSshKey:
      type: object
      properties:
        fingerprint: { type: string }
        type: { type: string }
        comment: { type: string }
        public_key: { type: string }
      required: [fingerprint, type, comment, public_key]
    SiteSshKeys:
      type: object
      properties:
        items:
          type: array
          items: { $ref: "#/components/schemas/SiteSshKey" }
      required: [items]
