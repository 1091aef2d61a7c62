paths:
  /v1/templates:
    get:
      operationId: templates.list
      summary: List VM templates
      responses:
        "200":
          description: A page of templates
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Template" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: templates.create
      summary: Create a template from the current disk of a VM
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, vm_id]
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                vm_id: { type: string }
      responses:
        "201": { $ref: "#/components/responses/TemplateMutation" }
        "200": { $ref: "#/components/responses/TemplateMutation" }
  /v1/templates/{template_id}:
    get:
      operationId: templates.get
      summary: Get a template
      responses:
        "200":
          description: The template
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Template" }
    patch:
      operationId: templates.update
      summary: Update a template's name, labels or protection; its disk is immutable
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                labels: { type: object, additionalProperties: { type: [string, "null"] }, description: "A null value removes the label." }
                protected: { type: boolean }
      responses:
        "200": { $ref: "#/components/responses/TemplateMutation" }
    delete:
      operationId: templates.delete
      summary: Delete a template; VMs created from it are unaffected
      responses:
        "200": { $ref: "#/components/responses/TemplateMutation" }
components:
  responses:
    TemplateMutation:
      description: The template and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Template" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Template:
      type: object
      required: [id, created_at, updated_at, resource_version, name, image, command, resources, labels, protected, status, reason_code,
        node_id, source_id]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer }
        name: { type: string }
        image:
          type: object
          required: [ref, digest]
          properties:
            ref: { type: string }
            digest: { type: string }
            firmware: { type: string }
            ssh_keys: { type: array, items: { type: string } }
        command: { type: array, items: { type: string } }
        resources:
          type: object
          required: [cpu_millis, memory_bytes, disk_bytes]
          properties:
            cpu_millis: { type: integer }
            memory_bytes: { type: integer }
            disk_bytes: { type: integer }
        labels: { type: object, additionalProperties: { type: string } }
        protected: { type: boolean, description: "Whether deletion is refused." }
        status: { enum: [creating, available, error, deleting] }
        reason_code: { type: [string, "null"] }
        node_id: { type: [string, "null"], description: "The node that has its disk. VMs are created from it on this node." }
        source_id: { type: [string, "null"], description: "The VM that it was created from." }
