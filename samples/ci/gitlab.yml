# Copy to .gitlab-ci.yml. docs/guides/ci.md lists the variables; none of them is a secret.
.vt:
  stage: deploy
  image: debian:13
  variables:
    BUILDAH_ISOLATION: chroot
    STORAGE_DRIVER: vfs
  before_script:
    - apt-get update && apt-get install -y --no-install-recommends buildah ca-certificates curl jq netavark openjdk-25-jre-headless
    - curl -fsSL --retry 3 -o /tmp/vt.tar.gz "$VT_CLIENT_URL"
    - echo "$VT_CLIENT_SHA256  /tmp/vt.tar.gz" | sha256sum --check
    - tar -xzf /tmp/vt.tar.gz -C /opt --one-top-level=vt --strip-components=1
    - export PATH="/opt/vt/bin:$PATH"

.preview:
  extends: .vt
  resource_group: mr-$CI_MERGE_REQUEST_IID
  variables:
    VT_CLIENT_ID: $VT_PREVIEWS_CLIENT_ID
    PREVIEW: mr-$CI_MERGE_REQUEST_IID
  id_tokens:
    VT_ID_TOKEN:
      aud: $VT_PREVIEWS_CLIENT_ID
  environment:
    name: preview/mr-$CI_MERGE_REQUEST_IID

preview:
  extends: .preview
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  script:
    - vt preview up "$PREVIEW" --sequence "$CI_PIPELINE_IID" --commit "$CI_COMMIT_SHA" --wait
    - echo "PREVIEW_URL=$(vt preview describe "$PREVIEW" --json | jq -r .item.url)" > preview.env
  artifacts:
    reports:
      dotenv: preview.env
  environment:
    url: $PREVIEW_URL
    on_stop: stop-preview

stop-preview:
  extends: .preview
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      when: manual
      allow_failure: true
  variables:
    # The branch may already be deleted, so the app comes from VT_APP and not from vt.toml.
    GIT_STRATEGY: none
  script:
    - vt preview down "$PREVIEW" --wait
  environment:
    action: stop

deploy:
  extends: .vt
  resource_group: prod
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  variables:
    VT_CLIENT_ID: $VT_DEPLOYS_CLIENT_ID
  id_tokens:
    VT_ID_TOKEN:
      aud: $VT_DEPLOYS_CLIENT_ID
  script:
    - vt deploy --env prod --yes --wait
  environment: prod
