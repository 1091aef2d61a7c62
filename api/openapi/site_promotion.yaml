# Generated from PromotionFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-envs/{site_env_id}/drift-check:
    post:
      operationId: site_envs.check_drift
      summary: Compare an environment with the one from which it was copied
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
    get:
      operationId: site_envs.get_drift_check
      summary: Get the latest drift check of an environment
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteDriftCheck" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/promotion-preview:
    post:
      operationId: site_envs.preview_promotion
      summary: Evaluate the guards of a promotion
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                mode: { enum: [code, settings, replace], description: The default is code. Every mode moves the code. }
                drift_check_id: { $ref: "#/components/schemas/Id", description: "The check on which the promotion is based. The default is the latest; the mode replace must name it." }
                options:
                  type: array
                  maxItems: 100
                  items: { type: string }
                  description: The options that the mode settings moves.
                keep:
                  type: array
                  maxItems: 200
                  items: { type: string }
                  description: Components that stay as they are in the target.
                overwrite:
                  type: array
                  maxItems: 300
                  items: { type: string }
                  description: "Components, and options as option/NAME, whose changes in the target are discarded."
                backup: { type: boolean, description: Take a full backup of the target first if it has no recent one. The mode replace always takes one. }
                confirm: { type: string, maxLength: 200, description: "For the mode replace: the name of the target, such as shop." }
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SitePromotionPreview" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/promote:
    post:
      operationId: site_envs.promote
      summary: Promote an environment to the one from which it was copied
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                mode: { enum: [code, settings, replace], description: The default is code. Every mode moves the code. }
                drift_check_id: { $ref: "#/components/schemas/Id", description: "The check on which the promotion is based. The default is the latest; the mode replace must name it." }
                options:
                  type: array
                  maxItems: 100
                  items: { type: string }
                  description: The options that the mode settings moves.
                keep:
                  type: array
                  maxItems: 200
                  items: { type: string }
                  description: Components that stay as they are in the target.
                overwrite:
                  type: array
                  maxItems: 300
                  items: { type: string }
                  description: "Components, and options as option/NAME, whose changes in the target are discarded."
                backup: { type: boolean, description: Take a full backup of the target first if it has no recent one. The mode replace always takes one. }
                confirm: { type: string, maxLength: 200, description: "For the mode replace: the name of the target, such as shop." }
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
components:
  responses: {  }
  schemas:
    SiteDriftComponent:
      type: object
      properties:
        name: { type: string, description: "Such as core, plugin/akismet, theme/NAME, mu-plugin/NAME or file/PATH." }
        changed_in: { enum: [source, target, both], description: "Unless this is source, a promotion must name the component in keep or overwrite." }
        effect: { enum: [add, update, remove], description: What moving the component does to the target. }
        file_count: { type: integer, description: "The files that the target changed or, if there are none, those that differ." }
        files:
          type: array
          items: { type: string }
          description: The first of those files.
        digest: { type: string }
      required: [name, changed_in, effect, file_count, files, digest]
    SiteDriftOption:
      type: object
      properties:
        name: { type: string }
        conflict: { type: boolean, description: "Both sides changed it. To promote it, also name option/NAME in overwrite." }
        effect: { enum: [add, update, remove] }
        warning: { type: string }
        digest: { type: string }
      required: [name, conflict, effect, digest]
    SiteDriftChange:
      type: object
      properties:
        what: { type: string, description: "Such as pages, menus, orders, uploads or table NAME." }
        added: { type: integer }
        changed: { type: integer, description: "For a table, 1 if it changed in any way." }
        deleted: { type: integer }
        summary: { type: string, description: "For display, such as 3 pages added." }
      required: [what, summary]
    SiteDrift:
      type: object
      properties:
        baseline_at: { $ref: "#/components/schemas/Time", description: "When the source was cloned or refreshed, or last replaced the target." }
        source_release_id: { type: string }
        target_release_id: { type: string }
        code:
          type: array
          items: { $ref: "#/components/schemas/SiteDriftComponent" }
          description: The components whose files differ.
        activates:
          type: array
          items: { type: string }
          description: The plugins that a promotion activates.
        deactivates:
          type: array
          items: { type: string }
          description: The active plugins that a promotion removes.
        options:
          type: array
          items: { $ref: "#/components/schemas/SiteDriftOption" }
          description: "The options that the source changed, and that may be promoted."
        omitted_options: { type: integer, description: How many further options are not listed. }
        stays_behind:
          type: array
          items: { $ref: "#/components/schemas/SiteDriftChange" }
          description: "Changes to the source's content, which only the mode replace moves."
        target_changes:
          type: array
          items: { $ref: "#/components/schemas/SiteDriftChange" }
          description: "Changes to the target's content, which the mode replace discards."
        new_orders: { type: integer, description: The orders that the target has received since the baseline. }
      required: [baseline_at, source_release_id, target_release_id, code, activates, deactivates, options, omitted_options, stays_behind, target_changes, new_orders]
    SiteDriftCheck:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id", description: The id of its job. }
        source: { type: string }
        target: { type: string }
        checked_at: { $ref: "#/components/schemas/Time" }
        expires_at: { $ref: "#/components/schemas/Time", description: A promotion after this time needs a new check. }
        verdict: { enum: [clean, conflicts, blocked] }
        drift: { $ref: "#/components/schemas/SiteDrift" }
      required: [id, source, target, checked_at, expires_at, verdict, drift]
    SitePromotionGuard:
      type: object
      properties:
        name: { enum: [drift_check, backup, files, options, orders, confirmation, php_version] }
        status: { enum: [passed, warning, blocked] }
        message: { type: string }
        fix: { type: string, description: What to do about a block. }
      required: [name, status, message]
    SitePromotionPreview:
      type: object
      properties:
        source: { type: string }
        target: { type: string }
        allowed: { type: boolean, description: Whether no guard blocks the promotion. }
        guards:
          type: array
          items: { $ref: "#/components/schemas/SitePromotionGuard" }
          description: The guards that need a drift check are absent if there is none.
        drift_check: { $ref: "#/components/schemas/SiteDriftCheck" }
      required: [source, target, allowed, guards]
