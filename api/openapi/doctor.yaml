# Generated from DoctorFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/cluster/doctor:
    get:
      operationId: cluster.doctor
      summary: "Check the voters, nodes, disks, ports, clocks, versions, backups and redundancy"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClusterChecks" }
components:
  responses: {  }
  schemas:
    ClusterCheck:
      type: object
      properties:
        name: { type: string, description: "The topic: voters, nodes, disks, ports, clocks, versions, backups or redundancy." }
        verdict: { enum: [ok, warn, fail] }
        text: { type: string }
        fix: { type: string, description: "A command to run or a change to make; empty if there is nothing to do." }
      required: [name, verdict, text, fix]
    ClusterChecks:
      type: object
      properties:
        server_id: { type: string, description: The server that answered. }
        items:
          type: array
          items: { $ref: "#/components/schemas/ClusterCheck" }
      required: [server_id, items]
