# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
{{- $name := .Release.Name }}
# DNS names for P2P connections. They are published before the pods are ready, because readiness needs a quorum.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "hanse.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "hanse.selector" . | nindent 4 }}
  ports:
    - {name: p2p, port: 30300, targetPort: p2p}
---
# Routes clients to the pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-rpc
  labels: {{- include "hanse.labels" . | nindent 4 }}
  {{- with .Values.clients.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.clients.service.type }}
  sessionAffinity: {{ .Values.clients.service.sessionAffinity | default "ClientIP" }}
  selector: {{- include "hanse.selector" . | nindent 4 }}
  ports:
    - {name: fisco, port: 20200, targetPort: fisco}
    - {name: web3, port: 8545, targetPort: web3}
{{- range $index, $node := .Values.p2p.external }}
{{- $service := $.Values.p2p.service }}
{{- $port := $node.port | default 30300 | int }}
---
# Routes other organisations to one node.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $index }}-p2p
  labels: {{- include "hanse.labels" $ | nindent 4 }}
  {{- with merge (dict) ($node.annotations | default dict) $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type }}
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $index }}
  ports:
    - name: p2p
      port: {{ $port }}
      targetPort: p2p
      {{- if eq $service.type "NodePort" }}
      nodePort: {{ $port }}
      {{- end }}
{{- end }}
